//! Values and tasks whose type is erased, so that the code which passes them on is compiled once.
//!
//! `tokio::spawn` and `spawn_blocking` compile about 200 functions for each future or closure. These compile a few.

use std::any::Any;
use std::future::poll_fn;
use std::marker::PhantomData;
use std::pin::Pin;
use std::task::{Context, Poll};

use tokio::task::{AbortHandle, JoinError, JoinHandle};

/// A value of a type that only its two ends know.
pub type Erased = Box<dyn Any + Send>;

/// Returns the value. Panics if it has another type.
pub fn restore<T: Any>(erased: Erased) -> T {
    match erased.downcast() {
        Ok(value) => *value,
        Err(_) => unreachable!("an erased value keeps its type"),
    }
}

/// Runs a future on its own task, as `tokio::spawn` does.
pub fn spawn<T: Send + 'static>(future: impl Future<Output = T> + Send + 'static) -> Task<T> {
    Task(spawn_erased(Box::pin(future)), PhantomData)
}

/// Runs blocking work on its own thread, as `tokio::task::spawn_blocking` does.
pub fn spawn_blocking<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> Task<T> {
    Task(spawn_blocking_erased(Box::new(move || Box::new(work()))), PhantomData)
}

fn spawn_erased(mut future: Pin<Box<dyn ErasedFuture>>) -> JoinHandle<Erased> {
    tokio::spawn(poll_fn(move |context| future.as_mut().poll_erased(context)))
}

fn spawn_blocking_erased(work: Box<dyn FnOnce() -> Erased + Send>) -> JoinHandle<Erased> {
    tokio::task::spawn_blocking(work)
}

trait ErasedFuture: Send {
    fn poll_erased(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Erased>;
}

impl<F: Future<Output: Send + 'static> + Send> ErasedFuture for F {
    fn poll_erased(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Erased> {
        match self.poll(context) {
            Poll::Ready(value) => Poll::Ready(Box::new(value)),
            Poll::Pending => Poll::Pending,
        }
    }
}

/// The future of a task's result. Dropping it leaves the task running.
#[derive(Debug)]
pub struct Task<T>(JoinHandle<Erased>, PhantomData<fn() -> T>);

impl<T> Task<T> {
    /// Cancels the task at its next `await`.
    pub fn abort(&self) {
        self.0.abort();
    }

    /// Returns a handle that can cancel the task.
    pub fn abort_handle(&self) -> AbortHandle {
        self.0.abort_handle()
    }

    /// Whether the task has ended.
    pub fn is_finished(&self) -> bool {
        self.0.is_finished()
    }
}

impl<T: Any> Future for Task<T> {
    type Output = Result<T, JoinError>;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Self::Output> {
        match Pin::new(&mut self.0).poll(context) {
            Poll::Ready(Ok(value)) => Poll::Ready(Ok(restore(value))),
            Poll::Ready(Err(error)) => Poll::Ready(Err(error)),
            Poll::Pending => Poll::Pending,
        }
    }
}
