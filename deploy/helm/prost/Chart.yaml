apiVersion: v2
name: prost
description: The Prost commerce backend, on your own PostgreSQL, RabbitMQ and Redis
type: application
version: 0.7.0
appVersion: 0.7.0
# The preStop sleep action is enabled by default from 1.30.
kubeVersion: ">=1.30.0-0"
