//! The types and the queries of draft orders.

use cart_client::CartClient;
use cart_client::shipping::ShippingMethod;
use cart_client::staff_orders::{EnteredItem, ManualDiscount, PriceDraft, PricedOrder, StaffOrdersApi};
use domain::{Address, ChosenShipping, MetadataItem, Money, OrderLine, OrderStatus, VatIdCheck};
use gateway_core::connections::{Connection, PageArguments, cost};
use gateway_core::errors::{UserError, fault, found, or_null, settle, valid};
use gateway_core::scalars::id_of;
use gateway_shop::catalogue::types::Product;
use gateway_shop::integrations::metadata;
use gateway_shop::pricing::prices::{AppliedDiscount, TaxLine};
use gateway_shop::scope::Scope;
use graphql::input::Deferred;
use graphql::{ComplexObject, Context, DateTime, ID, Object, Result, SimpleObject};
use orders_client::drafts::{self, DraftOrdersApi};
use service::Error;

use super::inputs::OrderTermsInput;

/// An order that staff are entering. It reserves no stock.
#[derive(SimpleObject)]
pub struct DraftOrder {
    /// The draft's id.
    id: ID,
    /// The customer's email address; empty if they have none.
    email: String,
    /// The id of the chosen customer, if they have no email address.
    customer_id: Option<ID>,
    /// The language of the order's emails; null for the shop's.
    language: Option<String>,
    /// The lines.
    items: Vec<DraftOrderItem>,
    /// The shipping address.
    shipping_address: Address,
    /// The billing address, if it differs.
    billing_address: Option<Address>,
    /// The shipping method that staff chose, if any.
    shipping_method_id: Option<ID>,
    /// The shipping price that staff set, if any.
    shipping_price: Option<Money>,
    /// The discount that staff gave, as they entered it.
    discount: Option<ManualDiscount>,
    /// The discount codes.
    discount_codes: Vec<String>,
    /// Whether the shop's automatic discounts apply.
    automatic_discounts: bool,
    /// The buyer's VAT ID, as staff entered it.
    vat_id: Option<String>,
    /// The currency that staff chose, if any.
    currency_code: Option<String>,
    /// The customer's note on the order.
    note: Option<String>,
    /// The order's public metadata, which holds its custom fields.
    metadata: Vec<MetadataItem>,
    /// The amount to pay.
    total: Money,
    /// The parts of the total, as of the last save.
    prices: DraftOrderPrices,
    /// The id of its order; null until the draft is completed.
    order_id: Option<ID>,
    /// The number of its order.
    order_number: Option<String>,
    /// The status of its order. Once that is COMPENSATED, saving the draft reopens it.
    order_status: Option<OrderStatus>,
    /// When it was created.
    created_at: DateTime,
    /// When it was last saved.
    updated_at: DateTime,
}

/// A line of a draft order.
#[derive(SimpleObject)]
#[graphql(complex)]
pub struct DraftOrderItem {
    /// The product's id; null for a custom line.
    product_id: Option<ID>,
    /// The name.
    name: String,
    /// The SKU; null for a custom line.
    sku: Option<String>,
    /// The number of units.
    quantity: i32,
    /// The price of one unit.
    unit_price: Money,
    /// Whether staff set the price.
    manual_price: bool,
    /// The price that staff set, before reverse charge. Send this one when saving the draft again.
    manual_unit_price: Option<Money>,
    /// The line's public metadata.
    metadata: Vec<MetadataItem>,
    /// The tax class that staff gave a custom line.
    tax_class: Option<String>,
    /// Whether a custom line is shipped, if staff said so.
    requires_shipping: Option<bool>,
}

#[ComplexObject]
impl DraftOrderItem {
    /// The product as it is now; null for a custom line or a deleted product.
    async fn product(&self, ctx: &Context<'_>) -> Option<Product> {
        let (scope, id) = (Scope::of(ctx), self.product_id.as_ref()?.parse().ok()?);
        or_null(ctx, scope.loaders.product(&scope.caller, id).await).flatten()
    }
}

/// The price of a draft order.
#[derive(SimpleObject)]
pub struct DraftOrderPrices {
    /// The unit price of each item, in the order of the items.
    unit_prices: Vec<Money>,
    /// The sum of the lines, before discounts.
    items_total: Money,
    /// The automatic discounts, codes and manual discount that lower the price.
    discounts: Vec<AppliedDiscount>,
    /// The sum of the lines, after discounts.
    subtotal: Money,
    /// Whether any line is shipped or picked up.
    requires_shipping: bool,
    /// The shipping method; null for a default method without any details.
    shipping_method: Option<ChosenShipping>,
    /// The methods that staff can choose for the address.
    shipping_methods: Vec<ShippingMethod>,
    /// The shipping cost.
    shipping_total: Money,
    /// One line per tax and rate.
    tax_lines: Vec<TaxLine>,
    /// The tax that is added to the prices.
    tax_total: Money,
    /// The tax that the prices include.
    included_tax: Money,
    /// The check of the buyer's VAT ID; null without one.
    vat_id_check: Option<VatIdCheck>,
    /// The amount to pay.
    total: Money,
}

impl From<PricedOrder> for DraftOrderPrices {
    fn from(PricedOrder { snapshot, breakdown, shipping_methods, .. }: PricedOrder) -> Self {
        DraftOrderPrices {
            unit_prices: snapshot.lines.iter().map(|line| line.unit_price).collect(),
            items_total: breakdown.items_total,
            discounts: breakdown.discounts.into_iter().map(Into::into).collect(),
            subtotal: breakdown.subtotal,
            requires_shipping: breakdown.lines.iter().any(|line| !line.needs_no_shipping),
            shipping_method: breakdown.shipping_method,
            shipping_methods,
            shipping_total: breakdown.charges.shipping_total,
            tax_lines: domain::TaxLine::per_tax(&breakdown.tax_lines).into_iter().map(Into::into).collect(),
            tax_total: breakdown.charges.tax_total,
            included_tax: breakdown.charges.included_tax,
            vat_id_check: snapshot.vat.buyer,
            total: breakdown.total,
        }
    }
}

impl From<drafts::DraftOrder> for DraftOrder {
    fn from(draft: drafts::DraftOrder) -> Self {
        let lists = &draft.priced.snapshot.metadata;
        let item = |(item, line): (EnteredItem, &OrderLine)| DraftOrderItem {
            product_id: item.product_id.map(Into::into),
            name: line.name.clone(),
            sku: line.sku.clone(),
            quantity: item.quantity,
            unit_price: line.unit_price,
            manual_price: item.unit_price.is_some(),
            manual_unit_price: item.unit_price,
            metadata: lists.line(line.line_key()).map(metadata::items).unwrap_or_default(),
            tax_class: item.tax_class,
            requires_shipping: item.requires_shipping,
        };
        let terms = draft.content.terms;
        DraftOrder {
            id: draft.id.into(),
            email: draft.content.email,
            customer_id: draft.content.customer_id.map(Into::into),
            language: draft.content.language.map(|language| language.as_str().to_owned()),
            items: terms.items.into_iter().zip(&draft.priced.snapshot.lines).map(item).collect(),
            shipping_address: terms.shipping_address.tidy(),
            billing_address: terms.billing_address.map(|address| address.tidy()),
            shipping_method_id: terms.shipping_method_id.map(Into::into),
            shipping_price: terms.shipping_price,
            discount: terms.discount,
            discount_codes: terms.discount_codes,
            automatic_discounts: !terms.without_automatic_discounts,
            vat_id: terms.vat_id,
            currency_code: terms.currency_code.map(|currency| currency.code().to_owned()),
            note: terms.note,
            metadata: metadata::items(&lists.entries),
            total: draft.priced.breakdown.total,
            prices: draft.priced.into(),
            order_id: draft.order_id.map(Into::into),
            order_number: draft.order_number,
            order_status: draft.order_status,
            created_at: draft.created_at,
            updated_at: draft.updated_at,
        }
    }
}

/// The result of `draftOrderPreview`.
#[derive(SimpleObject)]
struct DraftOrderPreview {
    /// The price; null if there are userErrors.
    prices: Option<DraftOrderPrices>,
    /// Why the query failed; empty on success.
    user_errors: Vec<UserError>,
}

/// Draft order queries.
#[derive(Default)]
pub struct DraftQueries;

#[Object]
impl DraftQueries {
    /// The draft orders, newest first (ORDERS_WRITE).
    #[graphql(complexity = "cost(first, child_complexity)")]
    async fn draft_orders(
        &self,
        ctx: &Context<'_>,
        #[graphql(default = 20, desc = "Page size, 0 to 100.")] first: Option<i32>,
        #[graphql(desc = "Returns the items after this cursor.")] after: Option<String>,
    ) -> Result<Connection<DraftOrder>> {
        let (scope, page) = (Scope::of(ctx), PageArguments::new(ctx, first, after).map_err(fault)?);
        let drafts = scope.clients.orders.draft_orders(&scope.caller, page.query()).await.map_err(fault)?;
        Ok(page.connection(drafts, DraftOrder::from))
    }

    /// A draft order; null if there is none (ORDERS_WRITE).
    async fn draft_order(&self, ctx: &Context<'_>, #[graphql(desc = "The draft's id.")] id: ID) -> Option<DraftOrder> {
        let scope = Scope::of(ctx);
        found(ctx, scope.clients.orders.draft_order(&scope.caller, id.parse().ok()?).await).map(DraftOrder::from)
    }

    /// The price that a draft order would have (ORDERS_WRITE).
    #[graphql(complexity = "100 + child_complexity")]
    async fn draft_order_preview(
        &self,
        ctx: &Context<'_>,
        #[graphql(desc = "The draft's content.")] input: Deferred<OrderTermsInput>,
        #[graphql(desc = "The account whose customer group sets the prices; by default the customer's.")]
        account_id: Option<ID>,
    ) -> Result<DraftOrderPreview> {
        let scope = Scope::of(ctx);
        let price = async {
            let caller = scope.caller_for(CartClient::PRICE_DRAFT)?;
            let draft = valid(input.0)?.content(None)?;
            let Some(account) = account_id else {
                return scope.clients.orders.preview_draft_order(&caller, draft).await;
            };
            if draft.customer_id.is_some() {
                return Err(Error::invalid("customer_id", "invalid", "give either customerId or accountId"));
            }
            let request = PriceDraft {
                user_id: Some(id_of(&account, "account_id")?),
                email: draft.email,
                terms: draft.terms,
                metadata: draft.metadata,
                saved: None,
            };
            scope.clients.cart.price_draft(&caller, request).await
        };
        let (prices, user_errors) = settle(price.await.map(Into::into))?;
        Ok(DraftOrderPreview { prices, user_errors })
    }
}
