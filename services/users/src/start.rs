//! Starts the service.

use std::sync::Arc;

use admin_api::problems::{Kind, Source};
use admin_api::{Host, Started};
use include_dir::Dir;
use mail::Mailer;
use service::Error;
use users_client::api_keys::ApiKeysApi;
use users_client::backups::{BackupConnectionApi, BackupsApi};
use users_client::connections::{ConfirmationApi, EmailConnectionApi};
use users_client::openid::ProviderLoginApi;
use users_client::setup::SetupApi;

use crate::api_keys::ApiKeys;
use crate::connections::bucket::{self, BucketConnection};
use crate::connections::{Connections, Follower};
use crate::openid::ProviderLogins;
use crate::setup::Setup;
use crate::{SERVICE, Users, UsersConfig, api, background, backups, consumers, lifecycle};

/// The mail server and the backups, which belong to the process and are managed through this service.
pub struct Managed {
    /// Sends the emails of all services.
    pub mailer: Arc<Mailer>,
    /// Gives the mailer the saved mail server.
    pub mail_follower: Arc<Follower>,
    /// The built-in email templates of all services.
    pub templates: Vec<&'static Dir<'static>>,
    /// The rules for a bucket that is saved in the console.
    pub bucket_console: bucket::Console,
    /// The saved bucket, which this service keeps current.
    pub bucket: bucket::Current,
    /// The state of continuous backup.
    pub recovery: backups::Recovery,
}

/// Builds the service, and starts its workers.
pub async fn start(host: &Host, config: UsersConfig, managed: Managed) -> Result<Started, Error> {
    let Host { database, keys, jobs, tasks, .. } = host;
    let problems = problems(host, &managed);
    let Managed { mailer, mail_follower, templates, bucket_console, bucket, recovery } = managed;
    let users = Users::new(database.clone(), keys.clone(), config);
    users.log_out_demo_admins().await?;
    let connections = Connections::new(users.clone(), mail_follower);
    let bucket = BucketConnection::new(connections.clone(), database.clone(), bucket_console, bucket).await?;

    tasks.spawn("live mode", lifecycle::live::follow_mode(users.clone(), jobs.clone()));
    tasks.spawn("backup settings", bucket.clone().follow(jobs.clone()));
    let delivery = mail::deliver(SERVICE, database.clone(), users.clone(), mailer.clone(), jobs.clone());
    tasks.spawn("email delivery of users", delivery);
    tasks.spawn("users", background(users.clone(), jobs.clone()));

    let api = api(users.clone())
        .with::<dyn SetupApi>(Setup::new(users.clone(), mailer, templates))
        .with::<dyn BackupsApi>(Arc::new(backups::Status { database: database.clone(), recovery }))
        .with::<dyn BackupConnectionApi>(bucket)
        .with::<dyn ProviderLoginApi>(ProviderLogins::new(users.clone(), connections.clone()))
        .with::<dyn ConfirmationApi>(connections.clone())
        .with::<dyn EmailConnectionApi>(connections)
        .with::<dyn ApiKeysApi>(ApiKeys::new(database.clone(), keys.clone()));
    Ok(Started { api, consumers: consumers(&users), problems })
}

fn problems(host: &Host, managed: &Managed) -> Vec<Source> {
    let db = || host.database.clone();
    vec![
        Source::new(Kind::BackupFailed, db(), |db| async move { Ok(backups::failed(&db).await?) }),
        Source::new(Kind::BackupFailed, managed.recovery.clone(), |recovery| async move {
            Ok(recovery.get().and_then(|status| status.problem(chrono::Utc::now())))
        }),
        Source::new(Kind::BackupFailed, managed.bucket.clone(), |saved| async move {
            Ok(saved.borrow().clone().and_then(Result::err))
        }),
        Source::new(Kind::BackupOverdue, db(), |db| async move { Ok(backups::overdue(&db).await?) }),
        Source::new(Kind::BackupsOff, db(), |db| async move { Ok(backups::off(&db).await?) }),
    ]
}
