#!/usr/bin/env bash
# Builds an OpenTelemetry Collector with the core components in a scratch directory, from Debian sid's sources and Go compiler,
# without installing them, and prints the path of its binary. The build needs 3 GB of disk and several minutes.
#
# usage: fetch-otelcol.sh DIRECTORY
set -euo pipefail
unset CDPATH

directory=$(mkdir -p "$1" && cd "$1" && pwd)
binary=$directory/otelcol
if [ ! -x "$binary" ]; then
    build=$directory/build
    "$(dirname "$0")/unpack-debian.sh" "$build" sid --with-dependencies golang-opentelemetry-collector-dev golang-go
    cat >"$build/main.go" <<'GO'
package main

import (
	"errors"
	"os"

	"go.opentelemetry.io/collector/component"
	"go.opentelemetry.io/collector/confmap"
	"go.opentelemetry.io/collector/confmap/provider/envprovider"
	"go.opentelemetry.io/collector/confmap/provider/fileprovider"
	"go.opentelemetry.io/collector/confmap/provider/yamlprovider"
	"go.opentelemetry.io/collector/exporter"
	"go.opentelemetry.io/collector/exporter/debugexporter"
	"go.opentelemetry.io/collector/exporter/otlpexporter"
	"go.opentelemetry.io/collector/exporter/otlphttpexporter"
	"go.opentelemetry.io/collector/otelcol"
	"go.opentelemetry.io/collector/processor"
	"go.opentelemetry.io/collector/processor/memorylimiterprocessor"
	"go.opentelemetry.io/collector/receiver"
	"go.opentelemetry.io/collector/receiver/otlpreceiver"
	"go.opentelemetry.io/collector/service/telemetry/otelconftelemetry"
)

func factories() (otelcol.Factories, error) {
	receivers, receiversError := otelcol.MakeFactoryMap[receiver.Factory](otlpreceiver.NewFactory())
	processors, processorsError := otelcol.MakeFactoryMap[processor.Factory](memorylimiterprocessor.NewFactory())
	exporters, exportersError := otelcol.MakeFactoryMap[exporter.Factory](
		otlphttpexporter.NewFactory(), otlpexporter.NewFactory(), debugexporter.NewFactory())
	return otelcol.Factories{
		Receivers:  receivers,
		Processors: processors,
		Exporters:  exporters,
		Telemetry:  otelconftelemetry.NewFactory(),
	}, errors.Join(receiversError, processorsError, exportersError)
}

func main() {
	providers := []confmap.ProviderFactory{fileprovider.NewFactory(), envprovider.NewFactory(), yamlprovider.NewFactory()}
	command := otelcol.NewCommand(otelcol.CollectorSettings{
		BuildInfo: component.BuildInfo{Command: "otelcol", Description: "OpenTelemetry Collector for tests", Version: "debian"},
		Factories: factories,
		ConfigProviderSettings: otelcol.ConfigProviderSettings{
			ResolverSettings: confmap.ResolverSettings{ProviderFactories: providers, DefaultScheme: "env"},
		},
	})
	if command.Execute() != nil {
		os.Exit(1)
	}
}
GO
    # Debian's Go libraries are sources in a GOPATH, not modules.
    GO111MODULE=off GOPATH=$build/root/usr/share/gocode GOROOT=$build/root/usr/lib/go GOCACHE=$build/cache GOENV=off CGO_ENABLED=0 \
        "$build/root/usr/bin/go" build -gcflags=all=-dwarf=false -ldflags='-s -w' -o "$binary" "$build/main.go" >&2
    rm -rf "$build"
fi
echo "$binary"
