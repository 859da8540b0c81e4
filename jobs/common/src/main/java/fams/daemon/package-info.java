/** What the Java agent adds to Spark's master and workers, so that applications cannot use up their cores and disks. */
package fams.daemon;
