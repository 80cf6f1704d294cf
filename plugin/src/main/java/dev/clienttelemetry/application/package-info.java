/**
 * Computes application metrics by aggregating the pushes of each application's client instances, so that the number of
 * series does not depend on the number of instances. All state is leased from {@code memory}, and the results go to
 * {@code export}.
 */
package dev.clienttelemetry.application;
