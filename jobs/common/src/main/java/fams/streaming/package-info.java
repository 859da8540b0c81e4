/**
 * The streaming jobs: {@link fams.streaming.UserBehaviorMsgProducer} produces page views, and
 * {@link fams.streaming.WebPagePopularityValueCalculator} ranks the pages.
 *
 * <p>The calculator counts each record exactly once. The day's totals and their offsets are stored in one Kafka record
 * ({@link fams.streaming.Snapshot}), only the active calculator can commit it ({@link fams.streaming.SnapshotStore}), each batch must start
 * where the previous one ended ({@link fams.streaming.BatchProcessor}), and the topic must still contain those offsets
 * ({@link fams.streaming.Recovery}). After any other failure the job exits with 3 and is restarted ({@link fams.streaming.JobExit}).
 *
 * <p>The formats of the records are in {@link fams.records}, and the HTTP server of the list is in {@link fams.publish}. Neither uses Spark.
 *
 * <p>jobs/common is compiled into the jar of each Spark version, so it is limited to Java 8, the newest class format that Spark 1.3.1
 * reads. Each version's module must provide these classes: Application, Brokers, CalculatorSettings, DriverHooks, SchedulerErrors, Producers,
 * SnapshotStore and SparkListenerBase.
 *
 * <p>Do not rename:
 * <ul>
 * <li>the main classes, which start scripts refer to;
 * <li>ProgramListener, LostCores and DriverFileSystem, whose names are stored in the checkpoints of submitted applications;
 * <li>PartitionCount, Counting, Sums, Tally, Weights, their fields, and the lambda in Application.stream for Spark 1.3.1. They are serialized between driver
 *     and executors, which load the jar of their own host and so can run different releases during an upgrade.
 * </ul>
 */
package fams.streaming;
