/** The bundle of jobs/broker: the programs that a host runs before its Kafka 4 broker starts. The size is an upper bound. */
export const BROKER_TOOLS = { name: 'fams-broker', version: '1', directory: 'fams-broker', unpackedBytes: 1 << 20 } as const;
