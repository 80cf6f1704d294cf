# The workflow Scan reads this file. SECURITY.md explains each entry.
ignore:
  - vulnerability: CVE-2024-21489
    reason: The console does not call uPlot.assign, and the keys of its chart options are constants.
    package:
      name: uplot
      version: 1.6.30
  - vulnerability: GHSA-34q8-jcq6-mc37
    reason: This is GitHub's id for CVE-2024-21489.
    package:
      name: uplot
      version: 1.6.30
  - vulnerability: CVE-2026-129482
    reason: The defect is in CertificatePinner, and no certificate is pinned.
    package:
      name: okhttp-jvm
      version: 5.5.1
  - vulnerability: GHSA-p22c-cv6w-qc6x
    reason: This is GitHub's id for CVE-2026-129482.
    package:
      name: okhttp-jvm
      version: 5.5.1
