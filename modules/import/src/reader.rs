//! The thread that parses files.
//!
//! It replaces `spawn_blocking`, which would let an abandoned parse overlap with the next one, and would give each parse
//! another thread's malloc arena. Either doubles the peak memory of an import.

use std::panic::catch_unwind;

use catalogue_files::{Contents, ReadError, ReadOptions};
use service::Error;
use tokio::sync::{mpsc, oneshot};

use super::woocommerce::{self, Targets};

type Parsed = Result<Contents, ReadError>;
type Request = (Vec<u8>, ReadOptions, Targets, oneshot::Sender<Parsed>);

/// A handle on the thread, which ends when the handle is dropped.
pub struct Reader(mpsc::Sender<Request>);

impl Reader {
    /// Starts the thread.
    pub fn start() -> Reader {
        let (requests, mut queue) = mpsc::channel::<Request>(1);
        std::thread::spawn(move || {
            while let Some((bytes, options, targets, reply)) = queue.blocking_recv() {
                // After a panic the dropped reply reports the failure.
                if !reply.is_closed()
                    && let Ok(parsed) = catch_unwind(move || open(bytes, &options, targets))
                {
                    drop(reply.send(parsed));
                }
            }
        });
        Reader(requests)
    }

    /// Parses a file after the previous one.
    pub async fn read(&self, bytes: Vec<u8>, options: ReadOptions, targets: Targets) -> Result<Parsed, Error> {
        let (reply, parsed) = oneshot::channel();
        self.0
            .send((bytes, options, targets, reply))
            .await
            .map_err(|_| Error::internal("the file reader has stopped"))?;
        parsed.await.map_err(|_| Error::internal("the file reader panicked"))
    }
}

fn open(bytes: Vec<u8>, options: &ReadOptions, targets: Targets) -> Parsed {
    if woocommerce::is_fetched(&bytes) {
        woocommerce::open(bytes, options, targets)
    } else {
        catalogue_files::open(bytes, options)
    }
}
