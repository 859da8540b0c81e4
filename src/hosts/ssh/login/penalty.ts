// Since OpenSSH 9.8, sshd drops connections from an address whose logins have failed repeatedly (PerSourcePenalties).

/** sshd sends this instead of its identification, also beyond MaxStartups. */
export const PENALTY_NOTICE = 'Not allowed at this time';

export const PENALTY = {
  what: `dropped the connection with "${PENALTY_NOTICE}": sshd blocks this address after failed logins (PerSourcePenalties), or has too many pending logins (MaxStartups).`,
  todo: [
    'Stop whatever fails to log in from this address, and wait: by default, a penalty lasts at most 10 minutes. The sshd log has the reason (journalctl -u ssh).',
    'To exempt the address, add it to PerSourcePenaltyExemptList in sshd_config.',
  ],
  isHostUp: true,
} as const;
