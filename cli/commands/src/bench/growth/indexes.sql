-- A statement a line, each sent by itself: one table after the other is locked, and the shop runs meanwhile.
SET maintenance_work_mem = '1GB'
REINDEX SCHEMA users
REINDEX SCHEMA catalog
REINDEX SCHEMA cart
REINDEX SCHEMA orders
REINDEX SCHEMA payments
