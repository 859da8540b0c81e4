// The Spark properties that fams-ops sets for an application, and that its `config` may therefore not have.

/** Each with the reason or the alternative. */
export const RESERVED_APPLICATION_PROPERTIES: Readonly<Record<string, string>> = {
  'spark.app.name': 'the name of the application is used',
  'spark.authenticate': 'Spark always requires authentication',
  'spark.authenticate.secret': 'the driver reads the secret from a file on its host',
  'spark.cores.max': 'use cores',
  'spark.driver.extraJavaOptions': 'use jvmOptions',
  'spark.driver.host': "fams-ops sets it to the host's address",
  'spark.driver.memory': 'use memory',
  'spark.executor.memory': 'use executorMemory',
  'spark.jars.packages': 'use packages, because the hosts download nothing',
  'spark.local.dir': 'fams-ops keeps it under its own directory',
  'spark.logConf': 'it would print secrets',
  'spark.master': 'it follows from spark.storage',
  'spark.pyspark.driver.python': 'use python',
  'spark.pyspark.python': 'use python',
  'spark.sql.streaming.checkpointFileManagerClass': 'fams-ops needs its own to stop the application between two batches',
  'spark.submit.deployMode': 'the driver runs on the host of the application',
  'spark.submit.pyFiles': 'use files',
  'spark.ui.filters': 'use spark.ui.allow in the inventory to control web UI access',
  'spark.ui.killEnabled': 'kill links in the web UI are disabled',
};
