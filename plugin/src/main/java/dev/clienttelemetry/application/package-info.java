/**
 * Application metrics: aggregates the pushes of the client instances of an application, so that the number of series
 * does not depend on the number of instances. All state is leased from {@code memory}; the results go to {@code export}.
 */
package dev.clienttelemetry.application;
