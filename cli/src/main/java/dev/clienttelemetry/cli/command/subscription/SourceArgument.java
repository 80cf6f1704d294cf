/*
 * Copyright Kafka Client Telemetry authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package dev.clienttelemetry.cli.command.subscription;

import dev.clienttelemetry.core.message.Quoted;
import dev.clienttelemetry.core.subscription.InvalidSourceException;
import dev.clienttelemetry.core.subscription.SubscriptionFiles;
import dev.clienttelemetry.core.subscription.SubscriptionSet;
import java.nio.file.Path;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Spec.Target;

/** The argument that names the subscription files. */
final class SourceArgument {
    @Spec(Target.MIXEE)
    private CommandSpec spec;

    @Parameters(paramLabel = "PATH", description = "A YAML file, or a directory of YAML files.")
    private Path path;

    SubscriptionSet read() throws InvalidSourceException {
        return read(path, spec);
    }

    /** Reads the files, and warns about any file that may be incomplete. */
    static SubscriptionSet read(Path path, CommandSpec spec) throws InvalidSourceException {
        return SubscriptionFiles.read(path, file -> spec.commandLine()
                .getErr()
                .println("WARNING " + Quoted.whole(file.toString())
                        + " does not end with a newline and may be incomplete"));
    }

    /** Returns the path as it was given. */
    @Override
    public String toString() {
        return path.toString();
    }
}
