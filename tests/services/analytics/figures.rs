//! Report accuracy with duplicate and reordered events.

use std::time::Duration;

use analytics::{Next, Rebuilt};
use analytics_client::{
    AbandonedDay, FunnelDay, Outcome, OutcomeDay, ProductSales, Rebuild, ReportName, Rows, SalesDay,
};
use domain::{CorrelationId, ProductId};
use events::{Draft, OrderMarkedAsTest};
use testkit::{eventually, prepare_all, publish_to_postgres};

use crate::analytics::support::{Story, World, at, eur};

#[tokio::test]
async fn every_statement_fits_the_schema() {
    let world = World::new().await;
    let database = world.db.database(analytics::SERVICE, analytics::SCHEMA);
    prepare_all(&database, &analytics::statements()).await;
    database::startup::check(&database, &analytics::migrations().unwrap(), analytics::lifecycle::TABLES).await.unwrap();
}

/// Ten orders (five confirmed, three declined, two cancelled) and an abandoned cart.
fn stories(product: ProductId) -> Vec<Draft> {
    let mut drafts = Vec::new();
    for number in 0..10 {
        let story = Story::new(product, 2);
        drafts.extend(match number {
            0..5 => story.confirmed(),
            5..8 => story.declined(),
            _ => story.cancelled(),
        });
    }
    drafts.push(Story::new(product, 1).filled());
    drafts
}

fn expected(product: ProductId) -> Vec<Rows> {
    let day = at(0).date_naive();
    let outcome = |outcome, code: Option<&str>, sagas, minutes: i64| OutcomeDay {
        day,
        outcome,
        code: code.map(str::to_owned),
        sagas,
        mean_duration_ms: minutes * 60_000,
    };
    vec![
        Rows::SalesPerDay(vec![SalesDay {
            day,
            orders: 7,
            gross: eur("180.60"),
            refunds: 2,
            refunded: eur("51.60"),
            net: eur("129.00"),
            cancelled: 2,
        }]),
        Rows::TopProducts(vec![ProductSales {
            product_id: product,
            name: "Espresso".to_owned(),
            orders: 5,
            units: 10,
            revenue: eur("129.00"),
        }]),
        Rows::CheckoutFunnel(vec![FunnelDay {
            day,
            carts_filled: 11,
            checkouts: 10,
            stock_reserved: 10,
            paid: 7,
            confirmed: 7,
            shipped: 0,
            delivered: 0,
        }]),
        // The carts of declined orders are reopened.
        Rows::AbandonedCarts(vec![AbandonedDay { day, carts: 4, value: eur("90.30") }]),
        Rows::SagaOutcomes(vec![
            outcome(Outcome::Cancelled, None, 2, 8),
            outcome(Outcome::Compensated, Some("PAYMENT_DECLINED"), 3, 4),
            outcome(Outcome::Confirmed, None, 5, 2),
        ]),
    ]
}

#[tokio::test]
async fn figures_come_from_events_alone() {
    let (world, product) = (World::new().await, ProductId::new());
    world.start();
    world.publish(&stories(product)).await;
    world.idle().await;
    assert_eq!(world.reports().await, expected(product));
    world.stop().await;
}

#[tokio::test]
async fn duplicate_and_reordered_events_do_not_change_reports() {
    let (world, product) = (World::new().await, ProductId::new());
    let mut drafts = stories(product);
    drafts.extend(drafts.clone());
    drafts.sort_by_key(|draft| draft.envelope.event_id.uuid().as_u128().reverse_bits());
    let half = drafts.len() / 2;
    // Half of the events are queued before the consumers start and arrive in large batches; the rest arrive gradually.
    world.publish(&drafts[..half]).await;
    world.start();
    world.publish(&drafts[half..]).await;
    world.idle().await;
    assert_eq!(world.reports().await, expected(product));
    let archived: i64 =
        world.db.owner().await.query_one("SELECT count(*) FROM events_archive", &[]).await.unwrap().get(0);
    assert_eq!(usize::try_from(archived).unwrap() * 2, drafts.len());
    world.stop().await;
}

#[tokio::test]
async fn the_archive_has_no_postal_or_email_address() {
    let (world, story) = (World::new().await, Story::new(ProductId::new(), 1));
    let mut drafts = story.checkout();
    drafts.push(story.payment_requested());
    world.publish(&drafts).await;
    world.start();
    world.idle().await;
    let rows = world.db.owner().await.query("SELECT envelope::text FROM events_archive", &[]).await.unwrap();
    assert_eq!(rows.len(), drafts.len());
    for envelope in rows.iter().map(|row| row.get::<_, String>(0)) {
        assert!(!envelope.contains("Street 1") && !envelope.contains("ada@"), "{envelope}");
    }
    world.stop().await;
}

/// Rebuilds the reports; returns how many events were read.
async fn rebuild(world: &World) -> usize {
    let mut last = None;
    let go_on = |state| {
        last = Some(state);
        Next::Go
    };
    assert_eq!(world.analytics.rebuild("shell:test".into(), go_on).await.unwrap(), Rebuilt::Shown);
    let last = last.unwrap();
    assert_eq!((last.running, last.actor.as_deref()), (true, Some("shell:test")));
    usize::try_from(last.events_read).unwrap()
}

#[tokio::test]
async fn a_stopped_rebuild_keeps_the_current_reports_and_leaves_no_rows() {
    let (world, product) = (World::new().await, ProductId::new());
    let drafts = stories(product);
    let half = drafts.len() / 2;
    world.start();
    world.publish(&drafts[..half]).await;
    world.idle().await;
    let before = world.reports().await;
    let owner = world.db.owner().await;
    let nothing_else_is_left = async || {
        for table in ["facts", "reports"] {
            let sql = format!("SELECT count(DISTINCT generation) FROM {table}");
            assert_eq!(owner.query_one(&sql, &[]).await.unwrap().get::<_, i64>(0), 1, "{table}");
        }
    };
    for calls in [1, 2] {
        let mut reported = 0;
        let stop = |_| {
            reported += 1;
            if reported == calls { Next::Stop } else { Next::Go }
        };
        assert_eq!(world.analytics.rebuild("shell:test".into(), stop).await.unwrap(), Rebuilt::GivenUp);
        assert_eq!(world.reports().await, before);
        nothing_else_is_left().await;
    }
    // The next rebuild discards one that crashed.
    owner.batch_execute("UPDATE generations SET building = shown + 1").await.unwrap();
    world.publish(&drafts[half..]).await;
    world.idle().await;
    assert_eq!(world.reports().await, expected(product));
    assert_eq!(rebuild(&world).await, drafts.len());
    assert_eq!(world.reports().await, expected(product));
    nothing_else_is_left().await;
    let audit_entries = "SELECT count(*) FROM operator_acts WHERE action = 'reports.rebuild' AND actor = 'shell:test'";
    assert_eq!(owner.query_one(audit_entries, &[]).await.unwrap().get::<_, i64>(0), 3);
    world.stop().await;
}

/// Counting a year's archive would exceed the statement timeout.
#[tokio::test]
async fn the_number_of_events_to_rebuild_from_is_estimated() {
    let world = World::new().await;
    let owner = world.db.owner().await;
    for (statistics, reported) in [(-1, 0), (90_000_000, 90_000_000)] {
        let sql = format!("UPDATE pg_class SET reltuples = {statistics} WHERE oid = 'events_archive'::regclass");
        owner.batch_execute(&sql).await.unwrap();
        let mut events = None;
        let stop = |state: Rebuild| {
            events = Some(state.events);
            Next::Stop
        };
        assert_eq!(world.analytics.rebuild("shell:test".into(), stop).await.unwrap(), Rebuilt::GivenUp);
        assert_eq!(events, Some(reported));
    }
}

#[tokio::test]
async fn a_rebuild_can_start_while_an_aborted_one_is_being_cleaned_up() {
    let (world, product) = (World::new().await, ProductId::new());
    world.start();
    world.publish(&stories(product)).await;
    world.idle().await;
    let (owner, observer) = (world.db.owner().await, world.db.owner().await);
    let given_up = "INSERT INTO facts (generation, id, state) SELECT shown + 1, id, state FROM facts, generations;
        INSERT INTO reports (generation, name, day, dimension, currency, label, count, quantity, amount)
            SELECT shown + 1, name, day, dimension, currency, label, count, quantity, amount FROM reports, generations";
    let lock = "BEGIN; SELECT FROM facts, generations WHERE generation > shown FOR UPDATE OF facts";
    for sql in [given_up, lock] {
        owner.batch_execute(sql).await.unwrap();
    }
    let is = async |sql: &str| {
        eventually(Duration::from_secs(10), || async {
            let is: bool = observer.query_one(sql, &[]).await.unwrap().get(0);
            if is { Ok(()) } else { Err(sql.to_owned()) }
        })
        .await;
    };
    let removal = world.analytics.rebuild("shell:test".into(), |_| Next::Stop);
    let next = async {
        is("SELECT EXISTS (SELECT FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock')")
            .await;
        let release = async {
            is("SELECT shown > 0 FROM generations").await;
            owner.batch_execute("COMMIT").await.unwrap();
        };
        tokio::join!(rebuild(&world), release);
    };
    let (removed, ()) = tokio::join!(removal, next);
    assert_eq!(removed.unwrap(), Rebuilt::GivenUp);
    assert_eq!(world.reports().await, expected(product));
    world.stop().await;
}

#[tokio::test]
async fn replaying_the_archive_twice_out_of_order_gives_the_same_reports() {
    let (world, product) = (World::new().await, ProductId::new());
    world.start();
    world.publish(&stories(product)).await;
    world.idle().await;
    let rows = world.db.owner().await.query("SELECT envelope::text FROM events_archive", &[]).await.unwrap();
    let archived: Vec<String> = rows.iter().map(|row| row.get(0)).collect();
    let empty = World::new().await;
    empty.start();
    empty.replay(&archived).await;
    empty.idle().await;
    assert_eq!(empty.reports().await, world.reports().await);
    assert_eq!(empty.reports().await, expected(product));
    world.stop().await;
    empty.stop().await;
}

#[tokio::test]
async fn reports_can_be_rebuilt_from_the_archive_while_events_arrive() {
    let (world, product) = (World::new().await, ProductId::new());
    let drafts = stories(product);
    let half = drafts.len() / 2;
    world.start();
    world.publish(&drafts[..half]).await;
    world.idle().await;
    let owner = world.db.owner().await;
    owner.batch_execute("UPDATE reports SET count = 1000, amount = 0; DELETE FROM facts").await.unwrap();
    let (read, ()) = tokio::join!(rebuild(&world), world.publish(&drafts[half..]));
    assert!(read >= half);
    world.idle().await;
    assert_eq!(world.reports().await, expected(product));
    assert_eq!(rebuild(&world).await, drafts.len());
    assert_eq!(world.reports().await, expected(product));
    world.stop().await;
}

#[tokio::test]
async fn an_unreadable_event_is_dead_lettered_alone() {
    let (world, product) = (World::new().await, ProductId::new());
    let drafts = stories(product);
    let mut malformed = drafts[0].clone();
    malformed.envelope.payload = serde_json::value::to_raw_value(&["nonsense"]).unwrap();
    let mut unknown = drafts[1].clone();
    unknown.envelope.version = "99".to_owned();
    let owner = world.db.owner().await;
    for poison in [&malformed, &unknown] {
        let body = serde_json::to_string(&poison.envelope).unwrap();
        publish_to_postgres(&owner, poison.exchange.name(), poison.routing_key, &body).await;
    }
    world.publish(&drafts).await;
    world.start();
    world.idle().await;
    assert_eq!(world.dead_letters().await, 2);
    assert_eq!(world.reports().await, expected(product));
    world.stop().await;
}

#[tokio::test]
async fn returned_refunds_and_removed_cart_items_no_longer_count() {
    let world = World::new().await;
    let (sold, left) = (Story::new(ProductId::new(), 1), Story::new(ProductId::new(), 1));
    let mut drafts = sold.refunded_twice();
    drafts.extend([left.filled(), left.changed(eur("4.00"))]);
    drafts.reverse();
    for draft in drafts {
        world.publish(&[draft]).await;
    }
    world.start();
    world.idle().await;
    let Rows::SalesPerDay(sales) = world.report(ReportName::SalesPerDay).await else {
        panic!("unexpected report type")
    };
    assert_eq!((sales[0].refunds, sales[0].refunded, sales[0].net), (1, eur("5.00"), eur("7.90")));
    let carts = vec![AbandonedDay { day: at(0).date_naive(), carts: 1, value: eur("4.00") }];
    assert_eq!(world.report(ReportName::AbandonedCarts).await, Rows::AbandonedCarts(carts));
    world.stop().await;
}

#[tokio::test]
async fn a_cart_is_abandoned_only_after_a_day() {
    let world = World::new().await;
    world.start();
    let mut fresh = Story::new(ProductId::new(), 1).filled();
    fresh.envelope.timestamp = chrono::Utc::now();
    world.publish(&[fresh]).await;
    world.idle().await;
    let query = analytics_client::ReportQuery::default();
    let admin = world.caller(service::Role::Admin);
    let report =
        analytics_client::AnalyticsApi::report(&*world.analytics, &admin, ReportName::AbandonedCarts, query).await;
    assert_eq!(report.unwrap().rows, Rows::AbandonedCarts(vec![]));
    world.stop().await;
}

#[tokio::test]
async fn reports_follow_the_shops_time_zone() {
    let world = World::new().await;
    // At 23:30 on 30 March in New York.
    let sell = async || {
        let mut drafts = Story::new(ProductId::new(), 1).confirmed();
        drafts.iter_mut().for_each(|draft| draft.envelope.timestamp = at(-390));
        world.publish(&drafts).await;
    };
    let admin = world.caller(service::Role::Admin);
    let shows = async |day: &str, orders: i64| {
        eventually(Duration::from_secs(20), || async {
            let query = analytics_client::ReportQuery { from: None, to: Some(at(0).date_naive()), limit: None };
            let report =
                analytics_client::AnalyticsApi::report(&*world.analytics, &admin, ReportName::SalesPerDay, query);
            let Rows::SalesPerDay(sales) = report.await.unwrap().rows else { panic!("unexpected report type") };
            let sales: Vec<_> = sales.iter().map(|sold| (sold.day.to_string(), sold.orders)).collect();
            if sales == [(day.to_owned(), orders)] { Ok(()) } else { Err(format!("{sales:?}")) }
        })
        .await;
    };
    let set_zone = |time_zone| world.shop.set(shop_settings::Shop { time_zone, ..Default::default() });
    world.start();
    sell().await;
    shows("2026-03-31", 1).await;

    set_zone(chrono_tz::Tz::America__New_York);
    shows("2026-03-30", 1).await;
    sell().await;
    shows("2026-03-30", 2).await;
    assert_eq!(world.analytics.rebuild("a test".to_owned(), |_| Next::Go).await.unwrap(), Rebuilt::Shown);
    shows("2026-03-30", 2).await;

    set_zone(chrono_tz::Tz::UTC);
    shows("2026-03-31", 2).await;
    world.stop().await;
}

#[tokio::test]
async fn test_orders_count_until_the_shop_is_live() {
    let (world, product) = (World::new().await, ProductId::new());
    world.start();
    let (real, reported, earlier) =
        (Story::new(product, 1), Story::new(product, 2).with_test_payment(), Story::new(product, 4));
    let marked = Draft::new(&OrderMarkedAsTest { order_id: earlier.order_id }, 4, CorrelationId::new(), "orders");
    let declined = Story::new(product, 8).with_test_payment().declined();
    for drafts in [real.confirmed(), reported.confirmed(), earlier.cancelled(), declined, vec![marked]] {
        world.publish(&drafts).await;
    }
    world.idle().await;
    for (live, expected) in [(true, (1, 0, 1, 1, 1)), (false, (3, 1, 3, 4, 3))] {
        world.shop.set(shop_settings::Shop { live, ..Default::default() });
        let reports = world.reports().await;
        let [
            Rows::SalesPerDay(sales),
            Rows::TopProducts(top),
            Rows::CheckoutFunnel(funnel),
            _,
            Rows::SagaOutcomes(ends),
        ] = &reports[..]
        else {
            panic!("{reports:?}")
        };
        let found = (sales[0].orders, sales[0].refunds, top[0].units, funnel[0].checkouts, ends.len());
        assert_eq!(found, expected, "orders, refunds, units, checkouts and outcomes; live: {live}");
    }
    world.stop().await;
}
