use std::future::{pending, ready};
use std::sync::atomic::{AtomicU32, Ordering};

use futures_util::FutureExt;

use super::*;

fn jobs() -> Jobs {
    Jobs::new("cart", CancellationToken::new())
}

fn failure() -> Result<Next, Error> {
    Err(Error::internal("a private detail"))
}

/// Polls a job until it has to wait, and returns whether it has ended.
fn ends(run: &mut BoxFuture<'_, ()>) -> bool {
    (0..10).any(|_| run.as_mut().now_or_never().is_some())
}

#[tokio::test]
async fn a_job_runs_when_it_is_woken_and_while_it_has_work() {
    let (jobs, wake, runs) = (jobs(), Notify::new(), AtomicU32::new(0));
    let work =
        || ready(Ok::<_, Error>(if runs.fetch_add(1, Ordering::Relaxed) < 2 { Next::Now } else { Next::Interval }));
    let mut run = jobs.every(HOUR, "sweep").delayed().woken_by(&wake).run(work);
    assert_eq!((ends(&mut run), runs.load(Ordering::Relaxed)), (false, 0));
    wake.notify_one();
    assert_eq!((ends(&mut run), runs.load(Ordering::Relaxed)), (false, 3));
    jobs.shutdown().cancel();
    assert_eq!((ends(&mut run), runs.load(Ordering::Relaxed)), (true, 3));
}

#[tokio::test]
async fn a_shutdown_waits_for_a_run_or_interrupts_it_or_adds_one() {
    let (jobs, endless) = (jobs(), pending::<Result<(), Error>>);
    let mut runs = [jobs.every(HOUR, "a").run(endless), jobs.every(HOUR, "b").interruptible().run(endless)];
    assert_eq!(runs.each_mut().map(ends), [false, false]);
    jobs.shutdown().cancel();
    assert_eq!(runs.each_mut().map(ends), [false, true]);
    let mut job = jobs.every(HOUR, "c").with_final_run();
    assert_eq!([job.is_due().await, job.is_due().await], [true, false]);
}

#[test]
fn only_repeated_and_lasting_failures_are_a_problem() {
    let (jobs, start) = (jobs(), Instant::now());
    let mut job = jobs.every(HOUR, "sweep").retry_after(2 * HOUR);
    for minutes in [&[0, 1, 2, 3, 5][..], &[60, 120, 180]] {
        for &minute in minutes {
            assert_eq!(jobs.problem(), None);
            job.record(failure(), start + Duration::from_secs(minute * 60));
        }
        assert_eq!((jobs.problem().as_deref(), job.pause), (Some("Failing jobs (cart): sweep"), 2 * HOUR));
        job.record(Ok(Next::Interval), start);
        assert_eq!((jobs.problem(), job.pause), (None, HOUR));
    }
}

#[test]
fn a_flapping_job_warns_once_a_minute() {
    let (jobs, start) = (jobs(), Instant::now());
    let mut job = jobs.every(HOUR, "sweep");
    let warned = (0..150_u64).filter(|&second| {
        let now = start + Duration::from_secs(second);
        job.record(if second.is_multiple_of(2) { failure() } else { Ok(Next::Interval) }, now);
        job.warned_at == Some(now)
    });
    assert_eq!(Vec::from_iter(warned), [0, 60, 120]);
}

#[test]
fn the_metric_is_zero_until_the_first_success() {
    let (jobs, recorder) = (jobs(), metrics_exporter_prometheus::PrometheusBuilder::new().build_recorder());
    let mut job = jobs.every(HOUR, "sweep");
    let is_zero = [failure(), Ok(Next::Now), failure()].map(|result| {
        metrics::with_local_recorder(&recorder, || job.record(result, Instant::now()));
        recorder.handle().render().contains("} 0\n")
    });
    assert_eq!(is_zero, [true, false, false]);
}
