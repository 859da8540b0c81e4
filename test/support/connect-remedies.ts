// The remedies that the checks of Kafka Connect and of the mirror print.

export const CONNECT_REMEDIES = {
  mirror: [
    'If you no longer need that copy, run "fams-ops topics delete … -i …".',
    'Review the changes with "fams-ops plan", then run "fams-ops provision".',
    'Run "fams-ops provision", which blocks writes on the one with the lower epoch.',
    '…, or add --abort to keep the old primary.',
    'Add it back, or run "fams-ops provision --allow unblock-writes".',
    'They follow within a minute. If not, run "fams-ops provision".',
    `Add the user to the standby's inventory, provision it, and run "fams-ops client-config --user NAME" with it.`,
  ],
  connectors: [
    'Review the differences with "fams-ops plan", then run "fams-ops provision" to fix them.',
    'Remove it with …, or add it back to the inventory.',
    'Run "fams-ops provision" to restore its config.',
    'Run "fams-ops provision" to update the workers.',
  ],
  informational: [
    'Run "fams-ops verify" with both inventories, and fix the other problems first.',
    'Bring it back. If it is gone for good, see "Standby cluster and failover" in the manual.',
    'See the mirror.roles check.',
    `Check "fams-ops connectors -i …" and "fams-ops logs connect -i …". The standby's workers must reach the primary's brokers.`,
    `Check "fams-ops connectors" with the standby's inventory, and that the group has no members there.`,
    'To manage it, add it to connect.connectors.',
    'See the connect.workers check, and "fams-ops logs …".',
    'The group belongs to a connector: see "fams-ops connectors".',
  ],
  inventory: ["Raise the topic's retention. …", "Raise the topic's retention above the longest outage of the mirror."],
  environment: ["Check that the cluster's user can read conf/connect-secrets on …."],
} as const;
