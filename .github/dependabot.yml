version: 2
updates:
  - package-ecosystem: cargo
    directories: [/, /tests/fuzz]
    schedule:
      interval: monthly
    groups:
      compatible:
        update-types: [minor, patch]
    # Their versions decide stored bytes.
    ignore:
      - dependency-name: bincode
      - dependency-name: sled
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
