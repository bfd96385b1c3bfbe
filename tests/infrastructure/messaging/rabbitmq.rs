//! Tests specific to RabbitMQ: confirms and returns, alarms, closed connections and channels, retry queues and dead
//! letters. The guarantees of both transports are tested in `conformance`.

mod broker;
mod consuming;
mod frame_proxy;
mod outages;
mod publishing;
mod shop;
