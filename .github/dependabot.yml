version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    groups:
      development:
        dependency-type: development
        update-types: [minor, patch]
    ignore:
      # node-ssh requires ssh2 1.x.
      - dependency-name: ssh2
        update-types: ['version-update:semver-major']
      # It follows the major version of Node that fams-ops requires.
      - dependency-name: '@types/node'
        update-types: ['version-update:semver-major']

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
