// Copyright Kafka Client Telemetry authors.
// SPDX-License-Identifier: Apache-2.0
//
// Writes each dashboard as constants of Grafana's types, so that the TypeScript compiler rejects unknown properties and
// values. Json<T> is the JSON form of T, in which an enum member is a string.
//
// usage: dashboards-as-typescript.mjs DIRECTORY_OF_DASHBOARDS OUTPUT_DIRECTORY
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const [, , dashboards, output] = process.argv;
const head = `import type { Dashboard, Panel, RowPanel } from '@grafana/grafana-foundation-sdk/dashboard';
import type { FieldConfig, Options as timeseries } from '@grafana/grafana-foundation-sdk/timeseries';
import type { Options as stat } from '@grafana/grafana-foundation-sdk/stat';
import type { Options as table } from '@grafana/grafana-foundation-sdk/table';
import type { Dataquery } from '@grafana/grafana-foundation-sdk/prometheus';
type Json<T> = T extends string ? \`\${T}\`
  : T extends number | boolean | null | undefined ? T
  : T extends (infer U)[] ? Json<U>[]
  : T extends (...values: any[]) => any ? T
  : T extends object ? { [K in keyof T]: Json<T[K]> } : T;
type Query = Json<Omit<Dataquery, '_implementsDataqueryVariant'>>;
type Whole = Json<Omit<Dashboard, 'panels'>> & { panels: (Json<Panel> | Json<RowPanel>)[] };
`;

rmSync(output, { recursive: true, force: true });
mkdirSync(output, { recursive: true });
for (const naming of readdirSync(dashboards)) {
  for (const file of readdirSync(join(dashboards, naming))) {
    const dashboard = JSON.parse(readFileSync(join(dashboards, naming, file), 'utf8'));
    const lines = [head];
    for (const panel of dashboard.panels.flatMap(panel => panel.panels ?? [panel])) {
      lines.push(`export const options${panel.id}: Json<Partial<${panel.type}>> = ${JSON.stringify(panel.options)};`);
      if (panel.type === 'timeseries') {
        lines.push(`export const custom${panel.id}: Json<Partial<FieldConfig>> = `
          + `${JSON.stringify(panel.fieldConfig.defaults.custom)};`);
      }
      panel.targets.forEach((target, i) =>
        lines.push(`export const query${panel.id}_${i}: Query = ${JSON.stringify(target)};`));
      panel.targets = [];
      // The SDK declares dashboard links here, but Grafana expects data links.
      delete panel.fieldConfig.defaults.links;
    }
    lines.push(`export const dashboard: Whole = ${JSON.stringify(dashboard)};`);
    writeFileSync(join(output, `${naming}-${file.replace('.json', '.ts')}`), lines.join('\n'));
  }
}
