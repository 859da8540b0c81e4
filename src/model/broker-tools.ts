/** The bundle of jobs/broker: the programs that a host runs before its Kafka 4 broker starts. */
export const BROKER_TOOLS = { name: 'fams-broker', version: '1', directory: 'fams-broker' } as const;
