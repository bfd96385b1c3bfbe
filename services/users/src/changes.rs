//! The implementation of [`UserChangesApi`].

use domain::UserId;
use service::changes::{ChangeQuery, Changed, Feed};
use service::{Caller, Error, async_methods};
use users_client::changes::{UserChanges, UserChangesApi};

use crate::Users;
use crate::handlers::check_id_count;

database::statements! {
    CHANGES_AFTER = "SELECT id, change_position FROM user_changes WHERE change_position > $1 ORDER BY change_position LIMIT $2";
    NUMBER_CHANGES: WriteSql = "SELECT number_changes($1)";
    CLOSED_ON_REQUEST = "SELECT id FROM users WHERE id = ANY($1) AND closed_on_request";
}

const FEED: Feed = Feed { name: "users", after: CHANGES_AFTER, number: NUMBER_CHANGES };

#[async_methods]
impl UserChangesApi for Users {
    async fn user_changes(&self, _caller: &Caller, query: ChangeQuery) -> Result<UserChanges, Error> {
        let Changed { ids, cursor, has_more } = FEED.read(&self.database, &query).await?;
        Ok(UserChanges { ids: ids.into_iter().map(UserId).collect(), cursor, has_more })
    }

    async fn closed_on_request(&self, _caller: &Caller, ids: &[UserId]) -> Result<Vec<UserId>, Error> {
        check_id_count(ids)?;
        let rows = self.database.read().await?.query(CLOSED_ON_REQUEST, &[&ids]).await?;
        Ok(rows.iter().map(|row| row.get("id")).collect())
    }
}
