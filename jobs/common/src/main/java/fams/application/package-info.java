/**
 * Runs an application of the inventory under the supervisor. {@link fams.application.Launcher} is the entry point.
 *
 * <p>Each Spark generation supplies the class {@code Generation}, with its {@link fams.application.Assignment} and its queries.
 */
package fams.application;
