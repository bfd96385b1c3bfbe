//! Messages that crash their consumer or its whole process. Such a consumer runs in a child process, which is this test
//! restarted with [`CHILD`] set.

use std::os::unix::process::ExitStatusExt;
use std::process::Stdio;

use database::{Database, Login, PoolLimits};
use domain::EventId;
use messaging::{Consumer, Declares, RabbitConfig, Transport, Wakes};
use testkit::eventually;
use tokio::process::{Child, Command};
use tokio_util::sync::CancellationToken;

use crate::messaging::harness::{Harness, Kind, LIMIT, body, drafts, ids, orders};
use crate::messaging::killable::Killable;
use crate::messaging::probe::{Behaviour, Probe};

/// Environment variable with the message that aborts the process, and the database and broker URLs.
const CHILD: &str = "MESSAGING_ABORTING_CHILD";
const SIGABRT: i32 = 6;

/// Seven messages in the orders queue, one of which crashes any consumer that handles it.
struct CrashLoop {
    shop: Harness,
    killer: EventId,
    killer_body: String,
    rest: Vec<EventId>,
}

impl CrashLoop {
    async fn queue(kind: Kind) -> CrashLoop {
        let shop = Harness::new(kind).await;
        let batch = drafts(7);
        let killer = batch[3].envelope.event_id;
        let relay = shop.relay();
        shop.record(&batch).await;
        shop.until_ready(orders(), 7).await;
        relay.stop().await;
        let rest = ids(&batch).into_iter().filter(|id| *id != killer).collect();
        CrashLoop { shop, killer, killer_body: body(&batch[3]), rest }
    }

    /// Checks that only the crashing message is dead-lettered, and that all others were applied by the last consumer at
    /// the latest.
    async fn is_parked_alone_after(&self, deaths: usize) {
        self.shop.until_applied("orders", &self.rest).await;
        assert_eq!(self.shop.effects("orders", &[self.killer]).await, [0]);
        let dead = self.shop.until_dead(orders(), 1).await;
        assert_eq!(dead, [(self.killer_body.clone(), "delivered 2 times without being acknowledged".to_owned())]);
        assert_eq!(deaths, 2 * 4, "twice in each tier");
    }
}

pub async fn only_the_message_that_crashes_its_consumer_is_dead_lettered(kind: Kind) {
    let crash_loop = CrashLoop::queue(kind).await;
    let shop = &crash_loop.shop;
    let mut deaths = 0;
    let _last = loop {
        let probe = Probe::with(Behaviour::Apply, [(crash_loop.killer, Behaviour::Pause)]);
        let consumer = Killable::consumer(shop, orders(), probe.clone());
        let parked = eventually(LIMIT, || async {
            shop.fast_forward().await;
            match (probe.paused.try_acquire(), shop.depth(orders()).await) {
                (Ok(_), _) => Ok(false),
                (Err(_), depth) if depth.dead > 0 => Ok(true),
                (Err(_), depth) => Err(format!("{deaths} deaths, {depth:?}")),
            }
        })
        .await;
        if parked {
            break consumer;
        }
        consumer.kill();
        deaths += 1;
    };
    crash_loop.is_parked_alone_after(deaths).await;
}

pub async fn only_the_message_that_aborts_its_process_is_dead_lettered(kind: Kind) {
    if let Ok(given) = std::env::var(CHILD) {
        return consume_until_it_aborts(kind, &given).await;
    }
    let crash_loop = CrashLoop::queue(kind).await;
    let CrashLoop { shop, killer, .. } = &crash_loop;
    let broker = if kind == Kind::Rabbit { shop.broker().url() } else { "" };
    let given = format!("{killer} {} {broker}", shop.db.owner_url());
    let mut deaths = 0;
    let mut last = loop {
        let mut child = start(kind, &given);
        tokio::select! {
            died = child.wait() => assert_eq!(died.expect("wait").signal(), Some(SIGABRT), "after {deaths} deaths"),
            () = until_parked(shop) => break child,
        }
        deaths += 1;
    };
    crash_loop.is_parked_alone_after(deaths).await;
    last.kill().await.expect("end the last one");
}

fn start(kind: Kind, given: &str) -> Child {
    let module = match kind {
        Kind::Direct => "direct",
        Kind::Relayed => "relayed",
        Kind::Rabbit => "rabbit",
    };
    let name = format!("messaging::{module}::only_the_message_that_aborts_its_process_is_dead_lettered");
    Command::new(std::env::current_exe().expect("this binary"))
        .args(["--exact", &name])
        .env(CHILD, given)
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .kill_on_drop(true)
        .spawn()
        .expect("start it again")
}

async fn until_parked(shop: &Harness) {
    eventually(LIMIT, || async {
        shop.fast_forward().await;
        let depth = shop.depth(orders()).await;
        if depth.dead > 0 { Ok(()) } else { Err(format!("{depth:?}")) }
    })
    .await;
}

async fn consume_until_it_aborts(kind: Kind, given: &str) {
    let [killer, url, broker] = given.split(' ').collect::<Vec<_>>()[..] else { panic!("{given}") };
    let login = |schema| Database::connect(&Login::of_service(url, "orders", schema), &PoolLimits::default());
    let database = login("orders").expect("a URL");
    let transport = match kind {
        Kind::Direct => Transport::postgres(database.clone(), Wakes::new()),
        Kind::Relayed => Transport::postgres(login("messaging").expect("a URL"), Wakes::new()),
        Kind::Rabbit => Transport::rabbit(RabbitConfig { url: broker.to_owned(), declares: Declares::Everything }),
    };
    if kind == Kind::Direct {
        transport.enable_direct_enqueue(&database);
    }
    let handler = Probe::with(Behaviour::Apply, [(killer.parse().expect("an id"), Behaviour::Abort)]);
    Consumer { queue: orders(), database, handler }.run(transport, CancellationToken::new()).await;
}
