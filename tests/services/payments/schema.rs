use crate::payments::support::migrations;
use testkit::{TestDatabase, prepare_all};

#[tokio::test]
async fn every_statement_fits_the_schema() {
    let test = TestDatabase::new(&migrations()).await;
    prepare_all(&test.database("payments", "payments"), &payments::statements()).await;
}

#[tokio::test]
async fn a_migrated_schema_passes_the_startup_check() {
    let test = TestDatabase::new(&migrations()).await;
    let database = test.database("payments", "payments");
    let tables = [payments::lifecycle::TABLES, apps::lifecycle::TABLES].concat();
    database::startup::check(&database, &payments::migrations().unwrap(), &tables).await.unwrap();
}

#[tokio::test]
async fn a_database_constraint_rejects_refunds_above_the_capture() {
    let test = TestDatabase::new(&migrations()).await;
    let insert = "INSERT INTO payments.payments (id, order_id, user_id, amount, currency, payment_method, provider,
                      status, captured, promised, correlation_id)
                  VALUES (gen_random_uuid(), gen_random_uuid(), gen_random_uuid(), 5, 'EUR', 'pm_card_visa', 'test',
                      'captured', 5, 5.01, gen_random_uuid())";
    let error = test.owner().await.execute(insert, &[]).await.unwrap_err();
    assert_eq!(error.as_db_error().unwrap().constraint(), Some("payments_refund_limit"));
}
