//! Killable consumers and relays. Each runs in its own runtime, so killing it stops all its tasks mid-statement,
//! including detached ones, as in a process crash.

use std::sync::Arc;

use events::topology::Queue;
use tokio::runtime::Runtime;

use crate::messaging::harness::{Harness, Running};
use crate::messaging::probe::Probe;

pub struct Killable {
    runtime: Option<Runtime>,
}

impl Killable {
    pub fn consumer(harness: &Harness, queue: &'static Queue, handler: Arc<Probe>) -> Killable {
        Killable::running(|| harness.consumer(queue, handler))
    }

    /// Products' relay, with connections of its own.
    pub fn relay(harness: &Harness) -> Killable {
        let database = harness.db.database("products", "catalog");
        let transport = harness.transport(&database, "products");
        Killable::running(|| harness.relay_of(database, transport))
    }

    fn running(start: impl FnOnce() -> Running) -> Killable {
        let runtime =
            tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build().expect("a runtime");
        let entered = runtime.enter();
        // Never stopped: it is killed.
        drop(start());
        drop(entered);
        Killable { runtime: Some(runtime) }
    }

    pub fn kill(mut self) {
        if let Some(runtime) = self.runtime.take() {
            runtime.shutdown_background();
        }
    }
}

impl Drop for Killable {
    fn drop(&mut self) {
        if let Some(runtime) = self.runtime.take() {
            runtime.shutdown_background();
        }
    }
}
