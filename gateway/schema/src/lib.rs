//! The GraphQL schema, merged from the queries and mutations of each domain.

use std::sync::LazyLock;

use gateway_admin::accounts::api_keys::{ApiKeyMutations, ApiKeyQueries};
use gateway_admin::accounts::mutations::RoleMutations;
use gateway_admin::accounts::staff::{StaffMutations, StaffQueries};
use gateway_admin::accounts::totp::TotpMutations;
use gateway_admin::after_sale::edits::{EditMutations, EditQueries};
use gateway_admin::after_sale::fulfillments::FulfillmentMutations;
use gateway_admin::after_sale::labels::{LabelMutations, LabelQueries};
use gateway_admin::after_sale::refunds::{RefundMutations, RefundQueries};
use gateway_admin::after_sale::return_mutations::ReturnMutations;
use gateway_admin::after_sale::returns::ReturnQueries;
use gateway_admin::after_sale::withdrawals::{WithdrawalMutations, WithdrawalQueries};
use gateway_admin::books::invoices::{InvoiceMutations, InvoiceQueries};
use gateway_admin::books::margins::MarginQueries;
use gateway_admin::books::reports::ReportQueries;
use gateway_admin::books::summary::BookQueries;
use gateway_admin::books::tax_report::TaxReportQueries;
use gateway_admin::catalogue::bundles::BundleMutations;
use gateway_admin::catalogue::files::{FileMutations, FileQueries};
use gateway_admin::catalogue::group_mutations::GroupMutations;
use gateway_admin::catalogue::import_mutations::ImportMutations;
use gateway_admin::catalogue::imports::ImportQueries;
use gateway_admin::catalogue::missed_searches::MissedSearchQueries;
use gateway_admin::catalogue::mutations::ProductMutations;
use gateway_admin::catalogue::product_inputs::InputMutations;
use gateway_admin::catalogue::redirects::{RedirectMutations, RedirectQueries};
use gateway_admin::catalogue::reviews::ReviewMutations;
use gateway_admin::catalogue::woocommerce::WooCommerceMutations;
use gateway_admin::customers::mutations::CustomerMutations;
use gateway_admin::customers::queries::CustomerQueries;
use gateway_admin::customers::reminders::ReminderQueries;
use gateway_admin::drafts::mutations::DraftMutations;
use gateway_admin::drafts::queries::DraftQueries;
use gateway_admin::gift_cards::mutations::GiftCardMutations;
use gateway_admin::gift_cards::queries::GiftCardQueries;
use gateway_admin::integrations::app_mutations::AppMutations;
use gateway_admin::integrations::app_panels::{AppActionMutations, AppPanelQueries};
use gateway_admin::integrations::apps::AppQueries;
use gateway_admin::integrations::sync::{SyncMutations, SyncQueries};
use gateway_admin::integrations::webhook_mutations::WebhookMutations;
use gateway_admin::integrations::webhooks::WebhookQueries;
use gateway_admin::orders::bulk::{BulkOrderQueries, OrderTagMutations};
use gateway_admin::orders::history::{HistoryQueries, OrderEmailMutations};
use gateway_admin::orders::hosted_payments::{TransferMutations, TransferQueries};
use gateway_admin::orders::imported::ImportedOrderQueries;
use gateway_admin::orders::mutations::StaffOrderMutations;
use gateway_admin::orders::notes::OrderNoteMutations;
use gateway_admin::orders::stalled_refunds::StalledRefundMutations;
use gateway_admin::price_lists::customer_groups::{CustomerGroupMutations, CustomerGroupQueries};
use gateway_admin::price_lists::mutations::PriceListMutations;
use gateway_admin::price_lists::queries::PriceListQueries;
use gateway_admin::pricing::destinations::DestinationMutations;
use gateway_admin::pricing::discount_mutations::DiscountMutations;
use gateway_admin::pricing::discounts::DiscountQueries;
use gateway_admin::pricing::shipping::ShippingMutations;
use gateway_admin::pricing::taxes::{TaxMutations, TaxQueries};
use gateway_admin::secrets::SecretMutations;
use gateway_admin::settings::backups::{BackupConnectionMutations, BackupConnectionQueries};
use gateway_admin::settings::connections::{ConnectionMutations, ConnectionQueries};
use gateway_admin::settings::demo::DemoMutations;
use gateway_admin::settings::fields::{FieldMutations, FieldQueries};
use gateway_admin::settings::login::{LoginConnectionMutations, LoginConnectionQueries};
use gateway_admin::settings::pages::{PageMutations, PagePreviewQueries};
use gateway_admin::settings::posts::PostMutations;
use gateway_admin::settings::setup::{SetupMutations, SetupQueries};
use gateway_admin::settings::shop::ShopMutations;
use gateway_admin::stock::incoming::{IncomingStockMutations, IncomingStockQueries};
use gateway_admin::stock::locations::{LocationMutations, LocationQueries};
use gateway_admin::stock::on_hand::{OnHandMutations, OnHandQueries};
use gateway_admin::storefront::editor::{EditorMutations, EditorQueries};
use gateway_admin::storefront::visitors::VisitorQueries;
use gateway_admin::system::backups::BackupQueries;
use gateway_admin::system::mutations::OperationMutations;
use gateway_admin::system::queries::OperationQueries;
use gateway_admin::translations::mutations::TranslationMutations;
use gateway_admin::translations::queries::TranslationQueries;
use gateway_shop::accounts::address_book::{AddressBookMutations, AddressBookQueries};
use gateway_shop::accounts::mutations::UserMutations;
use gateway_shop::accounts::provider_login::{ProviderLoginMutations, ProviderLoginQueries};
use gateway_shop::accounts::session::SessionMutations;
use gateway_shop::accounts::user::UserQueries;
use gateway_shop::accounts::verification::{GuestOrderQueries, VerificationMutations};
use gateway_shop::after_sale::return_mutations::ReturnRequestMutations;
use gateway_shop::after_sale::withdrawals::WithdrawalFormMutations;
use gateway_shop::catalogue::groups::GroupQueries;
use gateway_shop::catalogue::queries::ProductQueries;
use gateway_shop::catalogue::reviews::{ReviewFormMutations, ReviewQueries};
use gateway_shop::checkout::address::CountryQueries;
use gateway_shop::checkout::cart::{CartMutations, CartQueries};
use gateway_shop::gift_cards::mutations::GiftCardCodeMutations;
use gateway_shop::integrations::app_panels::AccountPanelQueries;
use gateway_shop::integrations::metadata_mutations::MetadataMutations;
use gateway_shop::orders::hosted_payments::{HostedPaymentMutations, HostedPaymentQueries};
use gateway_shop::orders::imported::OwnImportedQueries;
use gateway_shop::orders::links::OrderLinkQueries;
use gateway_shop::orders::mutations::OrderMutations;
use gateway_shop::orders::order::OrderQueries;
use gateway_shop::orders::subscription::Subscriptions;
use gateway_shop::pricing::destinations::DestinationQueries;
use gateway_shop::pricing::discount_mutations::CartCodeMutations;
use gateway_shop::pricing::shipping::ShippingQueries;
use gateway_shop::pricing::vat_ids::VatIdMutations;
use gateway_shop::settings::demo::DemoQueries;
use gateway_shop::settings::pages::PageQueries;
use gateway_shop::settings::posts::PostQueries;
use gateway_shop::settings::shop::ShopQueries;
use gateway_shop::storefront::forms::FormMutations;
use gateway_shop::storefront::menus::MenuQueries;
use gateway_shop::storefront::reminders::ReminderMutations;
use gateway_shop::storefront::sections::SectionQueries;
use graphql::parser::types::OperationType;
use graphql::registry::{MetaField, Registry};
use graphql::{Adapter, MergedObject, OutputType, SchemaBuilder, SubscriptionType};

/// The root of all queries. A name in parentheses, such as "(ORDERS_READ)", is the permission that a field needs. An
/// ADMIN has them all.
#[derive(MergedObject, Default)]
#[graphql(name = "Query")]
pub struct Query(
    ReviewQueries,
    MenuQueries,
    SectionQueries,
    EditorQueries,
    VisitorQueries,
    ImportedOrderQueries,
    CustomerQueries,
    GuestOrderQueries,
    DraftQueries,
    BulkOrderQueries,
    HistoryQueries,
    EditQueries,
    LabelQueries,
    ProductQueries,
    GroupQueries,
    OnHandQueries,
    IncomingStockQueries,
    LocationQueries,
    FileQueries,
    ImportQueries,
    PageQueries,
    PostQueries,
    PagePreviewQueries,
    CountryQueries,
    ShopQueries,
    DestinationQueries,
    DiscountQueries,
    ShippingQueries,
    TaxQueries,
    TaxReportQueries,
    GiftCardQueries,
    CartQueries,
    OrderQueries,
    OrderLinkQueries,
    HostedPaymentQueries,
    TransferQueries,
    ReminderQueries,
    BookQueries,
    MarginQueries,
    InvoiceQueries,
    RefundQueries,
    ReturnQueries,
    WithdrawalQueries,
    OwnImportedQueries,
    StaffQueries,
    ApiKeyQueries,
    AddressBookQueries,
    MissedSearchQueries,
    FieldQueries,
    RedirectQueries,
    WebhookQueries,
    AppQueries,
    AppPanelQueries,
    AccountPanelQueries,
    SyncQueries,
    PriceListQueries,
    CustomerGroupQueries,
    TranslationQueries,
    UserQueries,
    SetupQueries,
    ConnectionQueries,
    BackupConnectionQueries,
    LoginConnectionQueries,
    ProviderLoginQueries,
    OperationQueries,
    BackupQueries,
    ReportQueries,
    DemoQueries,
);

/// The root of all mutations. Errors that the user can correct are returned in the payload's userErrors. A name in
/// parentheses, such as "(ORDERS_WRITE)", is the permission that a field needs. An ADMIN has them all.
#[derive(MergedObject, Default)]
#[graphql(name = "Mutation")]
pub struct Mutation(
    ReminderMutations,
    ReviewFormMutations,
    ReviewMutations,
    FieldMutations,
    EditorMutations,
    FormMutations,
    GiftCardCodeMutations,
    CustomerMutations,
    VerificationMutations,
    DraftMutations,
    OrderTagMutations,
    OrderEmailMutations,
    EditMutations,
    ProductMutations,
    GroupMutations,
    InputMutations,
    BundleMutations,
    OnHandMutations,
    IncomingStockMutations,
    LocationMutations,
    FileMutations,
    ImportMutations,
    WooCommerceMutations,
    PageMutations,
    PostMutations,
    ShopMutations,
    DestinationMutations,
    DiscountMutations,
    CartCodeMutations,
    VatIdMutations,
    ShippingMutations,
    TaxMutations,
    GiftCardMutations,
    CartMutations,
    OrderMutations,
    StaffOrderMutations,
    StalledRefundMutations,
    HostedPaymentMutations,
    TransferMutations,
    FulfillmentMutations,
    LabelMutations,
    OrderNoteMutations,
    InvoiceMutations,
    RefundMutations,
    ReturnRequestMutations,
    ReturnMutations,
    WithdrawalFormMutations,
    WithdrawalMutations,
    StaffMutations,
    TotpMutations,
    ApiKeyMutations,
    AddressBookMutations,
    ConnectionMutations,
    BackupConnectionMutations,
    LoginConnectionMutations,
    ProviderLoginMutations,
    RedirectMutations,
    WebhookMutations,
    AppMutations,
    AppActionMutations,
    SecretMutations,
    SyncMutations,
    MetadataMutations,
    PriceListMutations,
    CustomerGroupMutations,
    TranslationMutations,
    UserMutations,
    RoleMutations,
    SessionMutations,
    SetupMutations,
    OperationMutations,
    DemoMutations,
);

/// The gateway's schema.
pub type Schema = graphql::Schema<Adapter<Query>, Adapter<Mutation>, Subscriptions>;

/// The schema's types, without those of introspection. A [`Schema`] keeps its own registry private.
pub static TYPES: LazyLock<Registry> = LazyLock::new(|| {
    let mut registry = Registry::default();
    Adapter::<Query>::create_type_info(&mut registry);
    Adapter::<Mutation>::create_type_info(&mut registry);
    <Subscriptions as SubscriptionType>::create_type_info(&mut registry);
    registry
});

/// Returns the name of an operation's root type.
pub fn root_type(kind: OperationType) -> &'static str {
    match kind {
        OperationType::Query => "Query",
        OperationType::Mutation => "Mutation",
        OperationType::Subscription => "Subscription",
    }
}

/// Returns the declaration of an object type's field.
pub fn field_of(parent: &str, name: &str) -> Option<&'static MetaField> {
    TYPES.types.get(parent)?.field_by_name(name)
}

/// Starts to build the schema, without limits.
pub fn builder() -> SchemaBuilder<Adapter<Query>, Adapter<Mutation>, Subscriptions> {
    Schema::build(Adapter::default(), Adapter::default(), Subscriptions).disable_suggestions()
}

/// Returns the schema as SDL, as committed in `schema.graphql`.
pub fn sdl() -> String {
    builder().finish().sdl()
}
