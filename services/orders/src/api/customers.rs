//! The implementation of [`CustomersApi`].
//!
//! A change of address and an erasure also change the users service. Each of their steps can be repeated, and the record
//! changes last, so staff finish an interrupted request by sending it again.

use std::collections::HashSet;

use chrono::Utc;
use database::Transaction;
use database::audit::{self, Action, Operator, Outcome, Subject};
use domain::{CustomerId, Metadata, UpdateMetadata, UserId};
use orders_client::customers::{
    Customer, CustomerData, CustomerFields, CustomerFilter, CustomersApi, GuestOrder, OwnRecord, TagCustomers,
};
use orders_client::{Order, OrdersClient};
use service::idempotency::{self, Operation};
use service::{
    Caller, Error, Found, OnConstraint, Page, PageQuery, Permission, async_methods, email_address, validate,
};
use shop_settings::FieldOwner;
use users_client::{UpdateProfile, User, UserFilter};

use crate::after_sale::{links, withdrawals};
use crate::customers::erasure::{ERASE, Person};
use crate::customers::repository::projection;
use crate::customers::{Customers, repository};
use crate::{drafts, forms, record, reminders};

const CREATE: Action = Action::named("customer.create");
const UPDATE: Action = Action::named("customer.update");
const MAX_IDS: usize = 100;
const MAX_TAGS: usize = 20;

#[async_methods]
impl CustomersApi for Customers {
    async fn customers(&self, _: &Caller, filter: CustomerFilter, page: PageQuery) -> Result<Page<Customer>, Error> {
        validate(&filter)?;
        let (after, rows) = (page.after()?, page.rows()?);
        let found = repository::list(&self.read_fresh().await?, &filter, after, rows).await?;
        Page::new(&page, found, |customer| customer.id)
    }

    async fn customer(&self, _: &Caller, id: CustomerId) -> Result<Customer, Error> {
        repository::find(&self.read_fresh().await?, id).await?.ok_or_else(not_found)
    }

    async fn customers_by_ids(&self, _: &Caller, ids: &[CustomerId]) -> Result<Vec<Customer>, Error> {
        if ids.len() > MAX_IDS {
            return Err(Error::invalid("ids", "too_many", format!("ids must contain at most {MAX_IDS} customer ids")));
        }
        let ids = Vec::from_iter(ids.iter().map(|id| id.uuid()));
        Ok(repository::by_ids(&self.read_fresh().await?, &ids).await?)
    }

    async fn tag_customers(&self, caller: &Caller, input: TagCustomers) -> Result<(), Error> {
        validate(&input)?;
        let operation = Operation::new(OrdersClient::TAG_CUSTOMERS, caller, None, &input)?;
        let operator = caller.operator()?;
        idempotency::write(self.database(), operation, move |tx| Box::pin(tag(tx, input, operator))).await?;
        self.tags.send_now().await;
        Ok(())
    }

    async fn create_customer(&self, caller: &Caller, input: CustomerFields) -> Result<Customer, Error> {
        validate(&input)?;
        let email = email_address::checked(input.email.as_deref().unwrap_or_default())?;
        let operation = Operation::new(OrdersClient::CREATE_CUSTOMER, caller, None, &input)?;
        let (id, actor) = (CustomerId::new(), caller.actor()?);
        let exists = || Error::conflict("customer_exists", "a customer with this email address already exists");
        self.catch_up().await?;
        let created = idempotency::write(self.database(), operation, move |tx| {
            Box::pin(async move {
                projection::lock(tx).await?;
                repository::insert(tx, id, &email).await.on_constraint("customers_email", exists)?;
                save(tx, id, input, actor, CREATE).await
            })
        })
        .await?;
        self.tags.send_now().await;
        Ok(created)
    }

    async fn update_customer(&self, caller: &Caller, id: CustomerId, input: CustomerFields) -> Result<Customer, Error> {
        validate(&input)?;
        let email = input.email.as_deref().map(email_address::checked).transpose()?;
        let operation = Operation::new(OrdersClient::UPDATE_CUSTOMER, caller, None, &(id, &input))?;
        if let Some(response) = self.orders.stored_responses.to(&operation).await? {
            return response;
        }
        let (mut customer, mut users) = self.with_users(id).await?;
        let email = email.filter(|email| *email != customer.email);
        // An account that has not proved the old address takes only the guests along who have joined it.
        let mut moves_alone = false;
        if email.is_some()
            && let Some(account) = self.users(customer.account_id.as_slice()).await?.pop()
        {
            let joined = repository::guests(&self.database().read().await?, &account).await?;
            moves_alone = !account.email_verified && users.len() > joined.len() + 1;
        }
        if moves_alone {
            users.truncate(1);
        }
        // The account is first: only its address can be taken.
        for user in users.iter().copied().filter(|_| email.is_some()) {
            let change = UpdateProfile { email: email.clone(), ..UpdateProfile::default() };
            self.accounts.update_profile(&caller.with_idempotency_key(None), user, change).await.found()?;
        }
        if moves_alone {
            (customer, _) = self.with_users(CustomerId(users[0].uuid())).await?;
        }
        let actor = caller.actor()?;
        let updated = idempotency::write(self.database(), operation, move |tx| {
            Box::pin(async move {
                projection::lock(tx).await?;
                let id = match email {
                    Some(email) => {
                        drafts::repository::readdress(tx, &customer.email, &users, &email).await?;
                        projection::readdress(tx, customer.id, &email).await?
                    }
                    None => customer.id,
                };
                save(tx, id, input, actor, UPDATE).await
            })
        })
        .await?;
        self.tags.send_now().await;
        Ok(updated)
    }

    async fn update_record_metadata(
        &self,
        caller: &Caller,
        id: CustomerId,
        input: UpdateMetadata,
    ) -> Result<(), Error> {
        let operation = Operation::new(OrdersClient::UPDATE_RECORD_METADATA, caller, None, &(id, &input))?;
        let (actor, shop) = (caller.actor()?, self.orders.config.shop.get());
        idempotency::write(self.database(), operation, move |tx| {
            Box::pin(async move {
                projection::lock(tx).await?;
                let stored = repository::find(tx, id).await?.ok_or_else(not_found)?;
                let (public, private) = input.apply(&stored.metadata, &stored.private_metadata, Metadata::MAX_CHARS)?;
                shop.check_update(FieldOwner::Customer, &stored.metadata, &stored.private_metadata, &input)?;
                repository::set_metadata(tx, stored.id, &public, &private).await?;
                record(tx, stored.id, actor, UPDATE).await
            })
        })
        .await
    }

    async fn erase_customer(&self, caller: &Caller, id: CustomerId) -> Result<(), Error> {
        let operation = Operation::new(OrdersClient::ERASE_CUSTOMER, caller, None, &id)?;
        if let Some(response) = self.orders.stored_responses.to(&operation).await? {
            return response;
        }
        let (Customer { id, email, .. }, ids) = self.with_all_users(id).await?;
        let users = self.users(&ids).await?;
        if users.iter().any(|user| !user.is_closed() && projection::is_staff(user)) {
            return Err(Error::conflict("customer_is_staff", "this customer has a staff role; remove that first"));
        }
        let mut addresses = self.former_addresses(&users).await?;
        addresses.push(email);
        self.erase_data(Person { users: ids.clone(), contact: None, addresses, left_at: None }).await?;
        for user in users {
            self.accounts.delete_profile(&caller.with_idempotency_key(None), user.id).await.found()?;
        }
        self.finish_erasure(&ids).await?;
        let actor = caller.actor()?;
        idempotency::write(self.database(), operation, move |tx| {
            Box::pin(async move {
                projection::lock(tx).await?;
                repository::delete(tx, id).await?;
                record(tx, id, actor, ERASE).await
            })
        })
        .await?;
        self.tags.send_now().await;
        Ok(())
    }

    async fn customer_data(&self, caller: &Caller, id: CustomerId) -> Result<CustomerData, Error> {
        caller.require(Permission::OrdersRead)?;
        let (customer, user_ids) = self.with_all_users(id).await?;
        let db = self.database().read().await?;
        let withdrawals = withdrawals::repository::of_customer(&db, &customer.email, &user_ids).await?;
        let draft_orders = drafts::repository::of_customer(&db, &customer.email, &user_ids).await?;
        let mut form_submissions = forms::repository::of_sender(&db, &customer.email).await?;
        form_submissions.extend(reminders::repository::of_shopper(&db, Some(&customer.email), &user_ids).await?);
        form_submissions.sort_by_key(|submission| submission.received_at);
        let customer = Customer { private_metadata: Metadata::default(), ..customer };
        Ok(CustomerData { customer, user_ids, withdrawals, draft_orders, form_submissions })
    }

    async fn own_record(&self, caller: &Caller) -> Result<OwnRecord, Error> {
        let Some(reader) = self.user(caller.user()?.user_id).await? else { return Ok(OwnRecord::default()) };
        let db = self.read_fresh().await?;
        let mut own = OwnRecord { user_ids: repository::guests(&db, &reader).await?, ..OwnRecord::default() };
        own.user_ids.insert(0, reader.id);
        if !reader.email_verified {
            return Ok(own);
        }
        own.form_submissions = forms::repository::of_sender(&db, &reader.email).await?;
        if let Some(id) = repository::id_of_address(&db, &reader.email).await? {
            let public = |all| Customer { note: None, tags: Vec::new(), private_metadata: Metadata::default(), ..all };
            own.customer = repository::find(&db, id).await?.map(public);
        }
        Ok(own)
    }

    async fn guest_orders(&self, caller: &Caller, page: PageQuery) -> Result<Page<GuestOrder>, Error> {
        let (claims, after, rows) = (caller.user()?, page.after()?, page.rows()?);
        let key = |order: &GuestOrder| order.id;
        let Some(reader) = self.user(claims.user_id).await? else { return Page::new(&page, Vec::new(), key) };
        let db = self.read_fresh().await?;
        let ids = repository::guest_orders(&db, &reader, &claims.own_guests, after, rows).await?;
        let orders = record::repository::by_id(&db, &ids).await?;
        drop(db);
        // The records can lag, so the users service has the last word on whose guest this is.
        let mut guests = self.users(&Vec::from_iter(orders.values().map(|order| order.user_id))).await?;
        guests.retain(|guest| match &guest.ties.account {
            Some(account) => account.id == reader.id,
            None => reader.email_verified && !guest.is_closed() && email_address::is_same(&guest.email, &reader.email),
        });
        let linked = |order: &Order| {
            let guest = guests.iter().find(|guest| guest.id == order.user_id)?;
            Some(GuestOrder {
                id: order.id,
                number: order.number_or_short(),
                status: order.status,
                awaiting_payment: order.awaiting_payment,
                total: order.total,
                current_total: Some(order.current().total),
                created_at: order.created_at,
                token: links::sign(&self.keys, order.id, &guest.email, Utc::now()),
            })
        };
        Page::new(&page, ids.iter().filter_map(|id| orders.get(id)).filter_map(linked).collect(), key)
    }
}

impl Customers {
    /// Returns a record with all its users, the account first.
    async fn with_users(&self, id: CustomerId) -> Result<(Customer, Vec<UserId>), Error> {
        self.catch_up().await?;
        let db = self.database().read().await?;
        let customer = repository::find(&db, id).await?.ok_or_else(not_found)?;
        let users = repository::users(&db, customer.id).await?;
        Ok((customer, users))
    }

    /// Like [`Customers::with_users`], including the guests with its address who have not ordered, and so belong to no
    /// record.
    async fn with_all_users(&self, id: CustomerId) -> Result<(Customer, Vec<UserId>), Error> {
        let (customer, mut ids) = self.with_users(id).await?;
        let others = Vec::from_iter(self.users_with_address(&customer.email).await?.into_iter().map(|user| user.id));
        let mut others = self.users(&others).await?;
        others.retain(|user| {
            let is_elsewhere = user.ties.account.as_ref().is_some_and(|account| !ids.contains(&account.id));
            !is_elsewhere && !ids.contains(&user.id)
        });
        ids.extend(others.iter().map(|user| user.id));
        Ok((customer, ids))
    }

    async fn users_with_address(&self, email: &str) -> Result<Vec<User>, Error> {
        if email.is_empty() {
            return Ok(Vec::new());
        }
        let (mut users, mut page) = (Vec::new(), PageQuery::first(service::pagination::MAX_LIMIT));
        loop {
            let filter = UserFilter { q: Some(email.to_owned()), role: None };
            let found = self.accounts.users(&self.as_service()?, filter, page.clone()).await?;
            users.extend(found.items.into_iter().filter(|user| email_address::is_same(&user.email, email)));
            let Some(cursor) = found.next_cursor else { return Ok(users) };
            page.cursor = Some(cursor);
        }
    }
}

async fn save(
    tx: &Transaction,
    id: CustomerId,
    fields: CustomerFields,
    actor: String,
    action: Action,
) -> Result<Customer, Error> {
    repository::edit(tx, id, fields).await?;
    projection::refresh(tx, &[id]).await?;
    record(tx, id, actor, action).await?;
    repository::find(tx, id).await?.ok_or_else(not_found)
}

async fn tag(tx: &Transaction, input: TagCustomers, operator: Operator) -> Result<(), Error> {
    projection::lock(tx).await?;
    let tagged = repository::tag(tx, &input).await?;
    if tagged.len() < input.customer_ids.iter().collect::<HashSet<_>>().len() {
        return Err(not_found());
    }
    // An import or a merge can leave more, and removing some must still work.
    if !input.add.is_empty() && tagged.iter().any(|(_, tags)| tags.len() > MAX_TAGS) {
        return Err(Error::conflict("too_many_tags", "a customer can have at most 20 tags; remove one first"));
    }
    projection::refresh(tx, &input.customer_ids).await?;
    let subjects = Vec::from_iter(tagged.iter().map(|(id, _)| Subject::new(*id)));
    audit::record(tx, &operator, UPDATE, &subjects, Outcome::Done).await?;
    Ok(())
}

async fn record(tx: &Transaction, id: CustomerId, actor: String, action: Action) -> Result<(), Error> {
    Ok(Operator { actor, reason: None }.record(tx, action, Subject::new(id.uuid())).await?)
}

fn not_found() -> Error {
    Error::not_found("customer_not_found", "customer not found")
}
