"""Ranks pages over a sliding hour: ranking.py VIEWS RANKINGS [WINDOW SLIDE]

Reads page views such as `home|3|1.5|1` (page, clicks, minutes, like), and writes the ten best pages of each window as JSON.
"""

import json
import os
import sys

from pyspark.sql import DataFrame, SparkSession
from pyspark.sql import functions as F

views_topic, rankings_topic, *sizes = sys.argv[1:]
window, slide = sizes or ["1 hour", "1 minute"]
with open(os.environ["FAMS_OPS_KAFKA_OPTIONS"], encoding="utf-8") as file:
    kafka = json.load(file)


def publish(scores: DataFrame, _batch: int) -> None:
    """A batch has all pages of the windows that have just ended. The window's end is the key, so a repeat after a crash is harmless."""
    best = F.slice(F.sort_array(F.collect_list(F.struct("score", "page")), asc=False), 1, 10)
    rankings = scores.groupBy("window").agg(best.alias("pages"))
    records = rankings.select(F.unix_millis("window.end").cast("string").alias("key"), F.to_json("pages").alias("value"))
    records.write.format("kafka").options(**kafka).option("topic", rankings_topic).save()


spark = SparkSession.builder.getOrCreate()
source = spark.readStream.format("kafka").options(**kafka).option("subscribe", views_topic).option("startingOffsets", "earliest").load()
view = F.from_csv(F.col("value").cast("string"), "page STRING, clicks DOUBLE, minutes DOUBLE, likes DOUBLE", {"sep": "|"})
(
    source.select("timestamp", view.alias("view"))
    .select("timestamp", "view.page", F.expr("0.8 * view.clicks + 0.8 * view.minutes + view.likes").alias("score"))
    .dropna()
    .withWatermark("timestamp", slide)
    .groupBy(F.window("timestamp", window, slide), "page")
    .agg(F.sum("score").alias("score"))
    .writeStream.foreachBatch(publish)
    .option("checkpointLocation", os.environ["FAMS_OPS_CHECKPOINT"])
    .trigger(processingTime="5 seconds")
    .start()
    .awaitTermination()
)
