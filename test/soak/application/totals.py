# Writes the count and the sum of the record numbers of each partition. The soak sets VERSION and IS_BROKEN in a line above this one.
import json, os, sys
from pyspark.sql import SparkSession, functions as F

source, target = sys.argv[1:]
kafka = json.load(open(os.environ["FAMS_OPS_KAFKA_OPTIONS"]))
spark = SparkSession.builder.getOrCreate()

records = (spark.readStream.format("kafka").options(**kafka)
    .option("subscribe", source).option("startingOffsets", "earliest").load())
number = F.substring_index(F.col("value").cast("string"), " ", 1).cast("long")
if IS_BROKEN:
    number = F.when(number >= 0, F.raise_error("this version is broken")).otherwise(number)
totals = records.groupBy("partition").agg(F.concat_ws(" ", F.count("*"), F.sum(number), F.lit(VERSION)).alias("value"))

# Without a pause between batches, the query would take a core from the brokers.
(totals.select(F.col("partition").cast("string").alias("key"), "value")
    .writeStream.format("kafka").options(**kafka).option("topic", target)
    .option("checkpointLocation", os.environ["FAMS_OPS_CHECKPOINT"])
    .trigger(processingTime="5 seconds").outputMode("update").start().awaitTermination())
