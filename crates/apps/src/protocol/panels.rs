//! `panel.list`, `panel.get` and `action.run`.

use domain::{CustomerId, Language, OrderId, ProductGroupId, UserId};
use openapi::ToSchema;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use service::{Permission, guarded_client};

use super::Request;
use super::reply::{Field, Read};
use crate::capability::Capability;

/// A page that shows panels.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Place {
    /// An order in the console.
    Order,
    /// A product in the console.
    Product,
    /// A customer in the console.
    Customer,
    /// The shopper's own account in the storefront.
    Account,
}

impl Place {
    /// Returns the permissions to read and to change the page's object; `None` for the shopper's page.
    pub fn permissions(self) -> Option<(Permission, Permission)> {
        match self {
            Place::Order => Some((Permission::OrdersRead, Permission::OrdersWrite)),
            Place::Product => Some((Permission::CatalogueRead, Permission::CatalogueWrite)),
            Place::Customer => Some((Permission::CustomersRead, Permission::CustomersWrite)),
            Place::Account => None,
        }
    }

    fn read(field: &Field<'_>) -> Read<Place> {
        json::from_value(field.value.clone()).map_err(|_| field.invalid("must be order, product, customer or account"))
    }
}

/// Asks which panels and actions the app has. The shop reuses the reply for 30 seconds.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
pub struct ListPanels {
    /// The language of the titles and labels.
    pub language: Language,
}

/// The reply to `panel.list`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
pub struct PanelList {
    /// The panels, at most one per place.
    #[schema(max_items = 4)]
    pub panels: Vec<DeclaredPanel>,
    /// The actions, which appear as buttons in this order.
    #[serde(default)]
    #[schema(max_items = 20)]
    pub actions: Vec<DeclaredAction>,
}

/// A panel that the app offers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
pub struct DeclaredPanel {
    /// The page that shows it.
    pub place: Place,
    /// Its heading.
    #[schema(min_length = 1, max_length = 60)]
    pub title: String,
    /// A permission that staff need besides that to read the object. Not allowed for `account`.
    pub permission: Option<Permission>,
}

/// A button for staff.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
pub struct DeclaredAction {
    /// The `actionId` of `action.run`, unique within its place.
    #[schema(min_length = 1, max_length = 60)]
    pub id: String,
    /// The page that shows it; not `account`.
    pub place: Place,
    /// The button's text.
    #[schema(min_length = 1, max_length = 60)]
    pub label: String,
    /// The permission that staff need besides that to read the object. Default: the permission to change the object.
    pub permission: Option<Permission>,
    /// A question that staff must confirm first. The first 500 characters are shown.
    pub confirm: Option<String>,
}

impl Request for ListPanels {
    const TYPE: &'static str = "panel.list";
    const CAPABILITY: Capability = Capability::Panels;
    type Reply = PanelList;

    fn read_reply(&self, reply: &Value) -> Read<PanelList> {
        let root = Field::root(reply);
        let panels = root.get("panels").list(4, DeclaredPanel::read)?;
        let actions = root.get("actions").optional(|actions| actions.list(20, DeclaredAction::read))?;
        Ok(PanelList { panels, actions: actions.unwrap_or_default() })
    }
}

impl DeclaredPanel {
    fn read(field: &Field<'_>, earlier: &[DeclaredPanel]) -> Read<DeclaredPanel> {
        let (place, permission) = (Place::read(&field.get("place"))?, permission(field)?);
        if earlier.iter().any(|other| other.place == place) {
            return Err(field.get("place").invalid("must be unique"));
        }
        if place == Place::Account && permission.is_some() {
            return Err(field.get("permission").invalid("must be left out, because shoppers have no permissions"));
        }
        Ok(DeclaredPanel { place, title: field.get("title").text(60)?, permission })
    }
}

impl DeclaredAction {
    fn read(field: &Field<'_>, earlier: &[DeclaredAction]) -> Read<DeclaredAction> {
        let place = Place::read(&field.get("place"))?;
        let (_, write) =
            place.permissions().ok_or_else(|| field.get("place").invalid("must be order, product or customer"))?;
        Ok(DeclaredAction {
            id: field.get("id").unique_text(60, earlier.iter().filter(|it| it.place == place).map(|it| &it.id))?,
            place,
            label: field.get("label").text(60)?,
            permission: permission(field)?.or(Some(write)),
            confirm: field.get("confirm").remark()?,
        })
    }
}

fn permission(declaration: &Field<'_>) -> Read<Option<Permission>> {
    let rule = "must be a permission such as ORDERS_READ";
    declaration.get("permission").optional(|field| field.parsed(rule, |name| name.parse().ok()))
}

/// The page that a panel or an action is about.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PanelSubject {
    /// The kind of page.
    pub place: Place,
    /// The order; null in other places.
    pub order: Option<PanelOrder>,
    /// The product; null in other places.
    pub product: Option<PanelProduct>,
    /// The customer, the order's buyer or the logged-in shopper; null for a product.
    pub customer: Option<PanelCustomer>,
}

/// The order on the page.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct PanelOrder {
    /// The order's id.
    pub id: OrderId,
    /// The order's number.
    pub number: Option<String>,
}

/// The product on the page.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PanelProduct {
    /// The id of the product group, which all variants share.
    pub group_id: ProductGroupId,
    /// The product's name.
    pub name: String,
}

/// The customer that the page is about.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PanelCustomer {
    /// The id of the account, or of an order's guest, as in a purchase. Null for a customer without an account.
    pub id: Option<UserId>,
    /// The id of the customer record. Only for the place `customer`.
    pub record_id: Option<CustomerId>,
    /// The email address. Null for an order, and for an account that has not verified it.
    pub email: Option<String>,
}

/// The staff member or API key that asks.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
pub struct Staff {
    /// The id of the account or key.
    pub id: UserId,
    /// Its name.
    pub name: String,
    /// The email address; null for a key.
    pub email: Option<String>,
}

/// Asks for a panel's content, each time that its page opens and after an action. It must change nothing.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
pub struct GetPanel {
    /// The page.
    #[serde(flatten)]
    pub subject: PanelSubject,
    /// The reader's language.
    pub language: Language,
    /// The reader; null for the place `account`.
    pub staff: Option<Staff>,
}

/// The reply to `panel.get`. A panel without text, rows and buttons is not shown.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct PanelContent {
    /// A paragraph of plain text. The first 500 characters are shown.
    pub text: Option<String>,
    /// The labels, values and links.
    #[schema(max_items = 30)]
    pub rows: Vec<PanelRow>,
    /// The ids of the actions that do not apply to this object. This only hides their buttons.
    #[serde(default)]
    #[schema(max_items = 20)]
    pub hidden_action_ids: Vec<String>,
}

/// A line of an app's panel. Its label and value are plain text.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(name = "AppPanelRow")]
pub struct PanelRow {
    /// The label, cut to 500 characters.
    pub label: String,
    /// The value, cut to 500 characters.
    pub value: Option<String>,
    /// An http or https URL of at most 2,000 characters. It makes the value a link, or the label if there is no value.
    pub url: Option<String>,
}

impl Request for GetPanel {
    const TYPE: &'static str = "panel.get";
    const CAPABILITY: Capability = Capability::Panels;
    type Reply = PanelContent;

    fn read_reply(&self, reply: &Value) -> Read<PanelContent> {
        let root = Field::root(reply);
        let rows = root.get("rows").list(30, |row, _| {
            let value = row.get("value");
            let value = if value.value.is_number() { Some(value.value.to_string()) } else { value.remark()? };
            Ok(PanelRow { label: row.get("label").message()?, value, url: row.get("url").optional(link)? })
        })?;
        let hidden = root.get("hiddenActionIds").optional(|ids| ids.list(20, |id, _| id.text(60)))?;
        Ok(PanelContent { text: root.get("text").remark()?, rows, hidden_action_ids: hidden.unwrap_or_default() })
    }
}

/// Returns the parsed form, because a browser would resolve a text such as `https:admin` against the shop's own URL.
fn link(field: &Field<'_>) -> Read<String> {
    field.parsed("must be an http or https URL of at most 2,000 characters, without spaces or a password", |text| {
        guarded_client::check_url(text).ok()?;
        reqwest::Url::parse(text).ok().map(String::from)
    })
}

/// Reports that staff chose an action. The shop has checked their permission.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
pub struct RunAction {
    /// The idempotency key, which stays the same if staff try again after a failure. Act once per key.
    pub key: String,
    /// The action's id.
    pub action_id: String,
    /// The page.
    #[serde(flatten)]
    pub subject: PanelSubject,
    /// The staff member's language.
    pub language: Language,
    /// The staff member.
    pub staff: Staff,
}

/// The outcome of an app's action: a message, a URL or both.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema, graphql::SimpleObject)]
#[graphql(name = "AppActionResult")]
pub struct ActionResult {
    /// Plain text for staff, cut to 500 characters.
    pub message: Option<String>,
    /// An http or https URL to open, of at most 2,000 characters.
    pub url: Option<String>,
}

impl Request for RunAction {
    const TYPE: &'static str = "action.run";
    const CAPABILITY: Capability = Capability::Panels;
    type Reply = ActionResult;

    fn read_reply(&self, reply: &Value) -> Read<ActionResult> {
        let root = Field::root(reply);
        let (message, url) = (root.get("message"), root.get("url").optional(link)?);
        Ok(ActionResult { message: if url.is_some() { message.remark()? } else { Some(message.message()?) }, url })
    }
}
