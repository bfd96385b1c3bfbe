//! SQL for webhooks.

/// Whether a row belongs to the shop that this parameter names. Every row does, unless the database's comment, which
/// `prost migrate up` writes, names several shops. That can change while a process runs.
macro_rules! of_shop {
    ($shop:literal) => {
        concat!(
            "(coalesce(shop = ",
            $shop,
            "::text, false) OR NOT EXISTS (SELECT FROM pg_database WHERE datname = current_database()
                AND shobj_description(oid, 'pg_database') LIKE '%Reports of the Prost shop%Reports of the Prost shop%'))"
        )
    };
}
pub(crate) use of_shop;

pub mod endpoints;
pub mod log;
pub mod problems;
pub mod queue;

/// Returns every statement with its name.
pub fn statements() -> Vec<(&'static str, &'static str)> {
    [endpoints::ALL, log::ALL, problems::ALL, queue::ALL].concat()
}
