//! Checks a backup's migrations against those of this release.

use database::migrate::Migrations;

use crate::{
    backup::archive::{Manifest, Schema},
    error::{Error, Result},
    service_name::ServiceName,
    wire,
};

/// Fails unless this release has every migration of the backup.
pub fn check_versions(manifest: &Manifest) -> Result<()> {
    for service in ServiceName::ALL {
        saved(manifest, &wire::migrations(service)?)?;
    }
    if manifest.schemas.len() > ServiceName::ALL.len() {
        return Err(incompatible(manifest, "an unknown service"));
    }
    Ok(())
}

/// Returns the backup's part for a schema, whose migrations are the first of `migrations`.
pub fn saved<'a>(manifest: &'a Manifest, migrations: &Migrations) -> Result<&'a Schema> {
    let service = migrations.service();
    let saved =
        manifest.schemas.get(service).ok_or_else(|| incompatible(manifest, &format!("no data of {service}")))?;
    let known: Vec<String> = migrations.list().iter().map(|migration| migration.checksum.clone()).collect();
    if !known.starts_with(&saved.migrations) {
        return Err(incompatible(manifest, &format!("migrations of {service} that this version lacks")));
    }
    Ok(saved)
}

fn incompatible(manifest: &Manifest, what: &str) -> Error {
    let fix = format!(
        "Nothing was changed. Restore it with the build of Prost {} that wrote it, or a newer one",
        manifest.prost
    );
    Error::failed(format!("the backup has {what}"), fix)
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use chrono::Utc;

    use super::*;

    #[test]
    fn only_a_backup_with_known_migrations_is_accepted() {
        let schema = |service: ServiceName| {
            let known = wire::migrations(service).unwrap();
            let migrations = known.list().iter().map(|migration| migration.checksum.clone()).collect();
            let schema = Schema { migrations, event_days: Vec::new(), sequences: BTreeMap::new(), tables: Vec::new() };
            (known.service().to_owned(), schema)
        };
        let is_accepted = |change: fn(&mut Vec<String>)| {
            let mut manifest = Manifest {
                format: 1,
                prost: "0.1.0".to_owned(),
                taken_at: Utc::now(),
                used_broker: false,
                without_demo: true,
                lost_images: Vec::new(),
                continued_in: None,
                has_jwt_secret: false,
                jwt_secret_fingerprint: None,
                schemas: ServiceName::ALL.into_iter().map(schema).collect(),
            };
            change(&mut manifest.schemas.get_mut("orders").unwrap().migrations);
            check_versions(&manifest).is_ok()
        };
        assert!(is_accepted(|_| {}));
        assert!(is_accepted(|older| older.truncate(5)));
        assert!(!is_accepted(|newer| newer.push("new".to_owned())));
        assert!(!is_accepted(|edited| edited[3].clear()));
    }
}
