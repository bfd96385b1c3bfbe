# PostgreSQL for the CloudNativePG operator. Configure backups before you take orders.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: prost-db
spec:
  instances: 3
  storage: {size: 20Gi}
  bootstrap:
    initdb:
      database: prost
      owner: prost_admin
      secret: {name: prost-db-owner}
      # `prost migrate up` creates the services' roles and the analytics database.
      postInitApplicationSQL: [ALTER ROLE prost_admin CREATEROLE CREATEDB]
  postgresql:
    # Without a synchronous standby, a failover can lose confirmed orders.
    synchronous: {method: any, number: 1}
    parameters:
      max_connections: "400"
      autovacuum_naptime: 10s
      # Keeps row contents and statement parameters out of the log, because they contain customers' addresses.
      log_error_verbosity: terse
      log_parameter_max_length: "0"
