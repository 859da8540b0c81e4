/**
 * Turns the records of the input topic into page views: the formats, and the rules for pages. It depends on neither Spark nor Kafka, and is
 * used by the calculator's executors and by `fams-ops feed`. Strangers choose most of a record, so all work is linear in its length.
 */
package fams.records;
