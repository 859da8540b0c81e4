/** Resolves relative paths in `spark.storage`, and keeps executors from writing output that the driver cannot see. */
package fams.storage;
