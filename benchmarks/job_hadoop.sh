#!/bin/sh
# Run a MapReduce word count on YARN, then print the result and the node list.
set -eu
echo to be or not to be | hdfs dfs -put - words
yarn jar /opt/hadoop/share/hadoop/mapreduce/hadoop-mapreduce-examples-*.jar wordcount words counted >&2
hdfs dfs -cat 'counted/part*'
HADOOP_USER_NAME=hdfs hdfs dfsadmin -report | sed -n 's/^Hostname: //p'
