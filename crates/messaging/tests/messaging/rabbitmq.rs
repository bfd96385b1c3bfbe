//! Tests specific to RabbitMQ: confirms and returns, alarms, closed connections and channels, retry queues and dead
//! letters. The guarantees of both transports are tested in `conformance`.

mod broker;
mod consuming;
mod meddler;
mod outages;
mod publishing;
mod shop;
