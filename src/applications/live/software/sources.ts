// The software of the applications: their code, their dependencies, PySpark and the S3 client.
import type { SoftwareSource } from '../../../bundle/obtain.js';
import type { Cluster } from '../../../model/cluster.js';

export const applicationSoftware = (_cluster: Cluster): readonly SoftwareSource[] => [];
