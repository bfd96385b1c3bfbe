//! Pagination across services. A cursor means the same to every service, so each returns its first rows after the
//! cursor and the gateway merges them.

use admin_api::{Act, ActFilter, AdminApi, AdminClient, DeadLetterFilter, OutboxFilter};
use events::topology::QUEUES;
use futures_util::future::join_all;
use gateway_core::clients::Operated;
use gateway_shop::scope::Scope;
use graphql::ID;
use serde::Serialize;
use service::{Error, PageQuery, pagination};
use uuid::Uuid;

use crate::system::queries::{call_all, partition_unavailable};
use crate::system::types::{DeadLetter, DeadLetterList, OperatorAct, UnsentEvent, UnsentEventList};

/// One service's part of a page.
struct PartialPage<T> {
    items: Vec<T>,
    has_more: bool,
}

/// A page merged from the services that responded.
struct Merged<T> {
    items: Vec<T>,
    next_cursor: Option<String>,
    unreachable: Vec<&'static str>,
}

impl<T> Merged<T> {
    /// Merges the parts and keeps the first rows by sort key (`place`), which is also the cursor.
    ///
    /// Errors: any error other than a 5xx.
    fn of<P: Ord + Serialize>(
        answers: impl IntoIterator<Item = (&'static str, Result<PartialPage<T>, Error>)>,
        page: &PageQuery,
        place: impl Fn(&T) -> P,
    ) -> Result<Merged<T>, Error> {
        let limit = usize::from(page.limit()?);
        let (shares, unreachable) = partition_unavailable(answers)?;
        let is_cut = shares.iter().any(|share| share.has_more);
        let mut items: Vec<T> = shares.into_iter().flat_map(|share| share.items).collect();
        items.sort_by_key(&place);
        let has_more = is_cut || items.len() > limit;
        items.truncate(limit);
        let next_cursor = items.last().filter(|_| has_more).map(|last| pagination::encode(&place(last))).transpose()?;
        Ok(Merged { items, next_cursor, unreachable })
    }
}

/// Lists the dead letters of one service or of all, oldest first.
pub async fn list_dead_letters(
    scope: &Scope,
    service: Option<&str>,
    filter: DeadLetterFilter,
    page: PageQuery,
) -> Result<DeadLetterList, Error> {
    AdminClient::DEAD_LETTERS.authorise(&scope.caller)?;
    let owner = filter.queue.as_deref().map(owner_of);
    let wanted = named(scope, service).filter(|one| owner.is_none_or(|owner| owner == Some(one.service)));
    let answers = join_all(wanted.map(|one| {
        let (filter, page) = (filter.clone(), page.clone());
        async move { (one.service, one.api.dead_letters(&scope.caller, filter, page).await) }
    }));
    let mut total = 0;
    let shares = answers.await.into_iter().map(|(service, answer)| {
        let share = answer.map(|found| {
            total += found.total;
            PartialPage { items: found.items, has_more: found.next_cursor.is_some() }
        });
        (service, share)
    });
    let Merged { items, next_cursor, unreachable } = Merged::of(shares, &page, |letter| (letter.dead_at, letter.id))?;
    Ok(DeadLetterList { items: items.into_iter().map(DeadLetter::from).collect(), next_cursor, total, unreachable })
}

/// Lists the unpublished events of one service or of all, oldest first.
pub async fn list_unsent_events(
    scope: &Scope,
    service: Option<&str>,
    filter: OutboxFilter,
    page: PageQuery,
) -> Result<UnsentEventList, Error> {
    AdminClient::OUTBOX.authorise(&scope.caller)?;
    let answers = join_all(named(scope, service).map(|one| {
        let page = page.clone();
        async move { (one.service, one.api.outbox(&scope.caller, filter, page).await) }
    }));
    let shares = answers.await.into_iter().map(|(service, answer)| {
        (service, answer.map(|found| PartialPage { items: found.items, has_more: found.next_cursor.is_some() }))
    });
    let Merged { items, next_cursor, unreachable } = Merged::of(shares, &page, |event| event.event_id)?;
    Ok(UnsentEventList { items: items.into_iter().map(UnsentEvent::from).collect(), next_cursor, unreachable })
}

/// Lists audit entries of all services, newest first. Entry ids are time-ordered across services, so the last id is a
/// cursor into every audit log. Unavailable services are not reported to the caller: the log is for later review.
pub async fn list_audit_entries(
    scope: &Scope,
    filter: ActFilter,
    first: Option<i32>,
    after: Option<ID>,
) -> Result<Vec<OperatorAct>, Error> {
    let cursor = after.map(|id| audit_cursor(&id)).transpose()?;
    let page = PageQuery { limit: first.map(Into::into), cursor, with_cursors: None };
    let limit = usize::from(page.limit()?);
    let answers = call_all(scope, |api| {
        let page = page.clone();
        async move { api.acts(&scope.caller, filter, page).await }
    });
    let (pages, _) = partition_unavailable(answers.await)?;
    let mut acts: Vec<Act> = pages.into_iter().flat_map(|page| page.items).collect();
    acts.sort_by_key(|act| std::cmp::Reverse(act.id));
    acts.truncate(limit);
    Ok(acts.into_iter().map(OperatorAct).collect())
}

fn audit_cursor(id: &ID) -> Result<String, Error> {
    let place: Uuid =
        id.parse().map_err(|_| Error::bad_request("invalid_cursor", "after must be the id of an audit entry"))?;
    pagination::encode(&place)
}

/// Returns the service with this name, or all services for `None`.
fn named<'a>(scope: &'a Scope, service: Option<&str>) -> impl Iterator<Item = &'a Operated> {
    scope.clients.operations.iter().filter(move |one| service.is_none_or(|wanted| wanted == one.service))
}

/// Returns the service that consumes a queue.
fn owner_of(queue: &str) -> Option<&'static str> {
    QUEUES.iter().find(|known| known.name() == queue).map(|known| known.service)
}
