//! Access rules and sample arguments for each GraphQL field.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};
use service::Permission::{self, *};

use super::access::Outcome::{Done, Hidden, Nothing, Unknown};
use super::access::*;
use super::fixtures::{PASSWORD, WEBHOOK_URL, address, new_app};
use super::operations::{FONT, PNG};

/// The service that admin fields are tested on.
pub const OPERATED: &str = "cart";

/// Types that anyone may see.
pub const PUBLIC_TYPES: &[&str] = &[
    "Market",
    "PriceTier",
    "ProductOffer",
    "BankTransferSettings",
    "BundleComponent",
    "CashOnDeliverySettings",
    "Category",
    "CategoryFacet",
    "CategoryRules",
    "Country",
    "CountryField",
    "CountryRegion",
    "Demo",
    "DemoLogin",
    "Destination",
    "FieldDefinition",
    "FieldFacet",
    "GiftCardBalance",
    "MinimumCharge",
    "GroupOption",
    "HomePage",
    "ImageAlt",
    "InvitationPreview",
    "InvoiceSettings",
    "Menu",
    "MenuItem",
    "MetadataItem",
    "Money",
    "NetContent",
    "OptionFacet",
    "Page",
    "PageInfo",
    "PageSummary",
    "Post",
    "PostConnection",
    "PostEdge",
    "PasswordPage",
    "FilterSettings",
    "TrackingSettings",
    "PaymentOptions",
    "PaymentPage",
    "PickupPlace",
    "Product",
    "ProductConnection",
    "ProductEdge",
    "ProductFacets",
    "ProductField",
    "ProductGroup",
    "ProductOption",
    "QuantityRule",
    "Question",
    "ReminderSettings",
    "ReturnSettings",
    "ProductRating",
    "Review",
    "ReviewConnection",
    "ReviewEdge",
    "ReviewSettings",
    "Section",
    "SectionImage",
    "FocalPoint",
    "Seller",
    "ShippingMethod",
    "ShippingSurcharges",
    "ShippingClassPrice",
    "Shop",
    "SiteLink",
    "ShopperInput",
    "Swatch",
    "Theme",
    "Palette",
    "UnitPrice",
    "UserError",
    "ValueCount",
    "WithdrawalReceipt",
];

/// Types visible only to their owner and admins, or to the holder of a guest cart.
pub const OWNED_TYPES: &[&str] = &[
    "VatIdCheck",
    "Address",
    "CustomerGroupMembership",
    "AppAction",
    "AppPanel",
    "AppPanelRow",
    "PanelApp",
    "AppliedDiscount",
    "BankTransferInstructions",
    "Cart",
    "CartDiscountCode",
    "BelowMinimum",
    "CartItem",
    "ChargedLine",
    "Charges",
    "ChosenShippingMethod",
    "CurrentOrder",
    "CurrentOrderItem",
    "Dispute",
    "Fulfillment",
    "FulfillmentItem",
    "GiftCard",
    "ErasureDelay",
    "GuestOrder",
    "GuestOrderConnection",
    "GuestOrderEdge",
    "ImportedOrder",
    "ImportedOrderConnection",
    "ImportedOrderEdge",
    "ImportedOrderItem",
    "Invoice",
    "LinkedOrder",
    "Order",
    "OrderConnection",
    "OrderEdge",
    "OrderEdit",
    "OrderEditLine",
    "OrderField",
    "LineDetail",
    "Download",
    "ReviewableProduct",
    "OrderItem",
    "OrderRefund",
    "OrderRefundItem",
    "Payment",
    "PaymentHold",
    "Refund",
    "Return",
    "ReturnItem",
    "SavedAddress",
    "ShippingOption",
    "TaxLine",
    "TimelineEntry",
    "Tracking",
    "TwoFactorStatus",
    "User",
    "UserConnection",
    "UserEdge",
];

/// Types visible only with a permission.
pub const STAFF_TYPES: &[&str] = &[
    "BackupStatus",
    "BackupConnection",
    "LoginConnection",
    "RecoveryKey",
    "Connections",
    "ConnectionStatus",
    "ShopProblem",
    "BuyXGetY",
    "ZoneWarning",
    "AbandonedCarts",
    "AbandonedDay",
    "ApiKey",
    "ApiKeyConnection",
    "ApiKeyEdge",
    "Compensation",
    "ConnectionTest",
    "EmailPreview",
    "EmailText",
    "Customer",
    "CustomerConnection",
    "CustomerEdge",
    "CustomerSummary",
    "DeadLetter",
    "DeadLetterList",
    "Delivery",
    "Discount",
    "DiscountCode",
    "DiscountCodeConnection",
    "DiscountCodeEdge",
    "DiscountConnection",
    "DiscountEdge",
    "DraftOrder",
    "DraftOrderConnection",
    "DraftOrderEdge",
    "DraftOrderItem",
    "DraftOrderPreview",
    "DraftOrderPrices",
    "ManualDiscount",
    "Findings",
    "Funnel",
    "GiftCardConnection",
    "GiftCardEdge",
    "GiftCardTotals",
    "GiftCardTransaction",
    "UnsentGiftCards",
    "HandledDeadLetters",
    "HeadingMapping",
    "InvoiceConnection",
    "InvoiceEdge",
    "LastOrder",
    "Retention",
    "ImportedOrderReport",
    "ImportedSales",
    "Layout",
    "MissingPath",
    "OperatorAct",
    "OrderChangePage",
    "OrderEditPreview",
    "DiscountDifference",
    "StockShortage",
    "ShippedStock",
    "OrderHistoryEntry",
    "OrderNote",
    "Outbox",
    "PastPrice",
    "PayPalSetup",
    "ProductChange",
    "ProductChangePage",
    "CustomerGroup",
    "CustomerGroupMember",
    "CustomerGroupMemberConnection",
    "CustomerGroupMemberEdge",
    "ListPrice",
    "ListPriceConnection",
    "ListPriceEdge",
    "PriceImport",
    "PriceList",
    "PriceListExport",
    "ProductExport",
    "ProductImport",
    "ProductImportChange",
    "ProductImportFailure",
    "ProductImportLine",
    "ProductImportLineList",
    "ProductImportSummary",
    "MoveReport",
    "MoveReportKind",
    "MoveReportLine",
    "MoveReportTotal",
    "BrokenUrl",
    "Queue",
    "FileUpload",
    "ProductFile",
    "MissedSearch",
    "Redirect",
    "RedirectConnection",
    "RedirectEdge",
    "Translation",
    "TranslationConnection",
    "TranslationEdge",
    "TranslationExport",
    "TranslationField",
    "RefundPreview",
    "Reports",
    "ReturnConnection",
    "ReturnEdge",
    "Saga",
    "SagaEvent",
    "SagaList",
    "SagaOutcome",
    "SalesBreakdown",
    "SalesDay",
    "SalesRow",
    "Margin",
    "MarginReport",
    "ProductMargin",
    "SalesSummary",
    "Setup",
    "SetupStep",
    "SetupWarning",
    "ShipOrderResult",
    "BuyLabelResult",
    "LabelApp",
    "LabelQuote",
    "LabelService",
    "ShippingLabel",
    "SkuUpdateResult",
    "StaffInvitation",
    "StaffMember",
    "StaffRole",
    "StockChange",
    "StockChangeConnection",
    "StockChangeEdge",
    "Stock",
    "StockExport",
    "StockLevel",
    "StockMovement",
    "StockMovementConnection",
    "StockMovementEdge",
    "ShortOrder",
    "CountResult",
    "IncomingStock",
    "IncomingStockConnection",
    "IncomingStockEdge",
    "Location",
    "StripeSetup",
    "TaxRate",
    "TaxRateConnection",
    "TaxRateEdge",
    "TaxReport",
    "TaxReportRow",
    "TopProduct",
    "TopProductGroup",
    "TrackingFilePreview",
    "TrackingRow",
    "UnsentEvent",
    "UnsentEventList",
    "VisitorDay",
    "VisitorReport",
    "VisitorSource",
    "App",
    "AppActionResult",
    "AppCall",
    "Webhook",
    "WebhookAttempt",
    "WebhookDelivery",
    "WebhookDeliveryConnection",
    "WebhookDeliveryEdge",
    "WebhookEventType",
    "WooCommerceFetch",
    "MoveProof",
    "MoveDifference",
    "AbandonedCheckout",
    "AbandonedCheckoutConnection",
    "AbandonedCheckoutEdge",
    "AbandonedCheckoutSummary",
    "Withdrawal",
    "WithdrawalConnection",
    "WithdrawalEdge",
];

/// Fields that need a permission, in types that others can see. Others get FORBIDDEN or UNAUTHENTICATED.
pub const GUARDED: &[(&str, Permission)] = &[
    ("BankTransferSettings.instructions", SettingsRead),
    ("Cart.privateMetadata", OrdersRead),
    ("CartItem.privateMetadata", OrdersRead),
    ("Order.customerRecord", OrdersRead),
    ("Order.labels", OrdersRead),
    ("Order.notes", OrdersRead),
    ("Order.shippedStock", OrdersRead),
    ("Order.stockShortages", OrdersRead),
    ("Order.tags", OrdersRead),
    ("Order.privateMetadata", OrdersRead),
    ("OrderItem.privateMetadata", OrdersRead),
    ("Product.cost", CatalogueRead),
    ("Product.priceHistory", CatalogueRead),
    ("Product.privateMetadata", CatalogueRead),
    ("Product.stock", CatalogueRead),
    ("Product.stockHistory", CatalogueRead),
    ("Product.stockMovements", CatalogueRead),
    ("PasswordPage.password", SettingsRead),
    ("Shop.emailTexts", SettingsRead),
    ("Shop.notificationEmails", SettingsRead),
    ("User.privateMetadata", CustomersRead),
];

/// Fields that lead from one permission's objects to another's. The owner can follow them; staff need the permission.
pub const CROSSINGS: &[(&str, Permission)] = &[
    ("Order.customer", CustomersRead),
    ("Saga.customerEmail", CustomersRead),
    ("ShortOrder.order", OrdersRead),
    ("StockMovement.order", OrdersRead),
    ("User.cart", OrdersRead),
    ("User.orders", OrdersRead),
];

/// Rule for a field of Query, Mutation or Subscription. In `arguments`, `$name` stands for one of the owner's
/// resources.
#[derive(Debug, Clone)]
pub struct FieldRule {
    pub name: &'static str,
    pub access: Access,
    pub arguments: Value,
    /// Sent along as a cookie.
    pub cookie: Option<&'static str>,
    /// Inputs whose errors are reported alongside a partial success.
    pub non_fatal_inputs: &'static [&'static str],
}

fn field(name: &'static str, access: Access, arguments: Value) -> FieldRule {
    FieldRule { name, access, arguments, cookie: None, non_fatal_inputs: &[] }
}

/// A mutation, by its input.
fn change(name: &'static str, access: Access, input: Value) -> FieldRule {
    field(name, access, json!({"input": input}))
}

/// Marks a mutation that also adopts a cart if it can.
fn with_cart(rule: FieldRule) -> FieldRule {
    FieldRule { non_fatal_inputs: &["/input/cartId"], ..rule }
}

/// Marks a mutation that uses the session cookie.
fn of_session(rule: FieldRule) -> FieldRule {
    FieldRule { cookie: Some("prost_refresh=$refresh"), ..rule }
}

/// Returns the rules for all fields.
pub fn rules() -> Vec<FieldRule> {
    [
        catalogue(),
        stock(),
        imports(),
        accounts(),
        daily_work(),
        api_keys(),
        members(),
        webhooks(),
        apps(),
        shopping(),
        gift_cards(),
        edits(),
        parcels(),
        metadata(),
        discounts(),
        pages(),
        storefront(),
        returns(),
        taxes(),
        operators(),
    ]
    .concat()
}

fn catalogue() -> Vec<FieldRule> {
    let price = json!({"amount": "12.50", "currencyCode": "EUR"});
    let filter = json!({"q": "tea", "categoryId": "$category", "minPrice": "1.00", "maxPrice": "9.00",
                        "currencyCode": "EUR", "inStock": true});
    let new = json!({"name": "Sencha", "sku": "$sku", "price": price, "description": "Green.", "stockQuantity": 3,
                     "categoryId": "$category", "imageUrl": "/images/a.svg"});
    let changed = json!({"id": "$product", "name": "Gyokuro", "price": price, "description": "Greener.",
                         "stockQuantity": 4});
    vec![
        field("Query.products", PUBLIC, json!({"first": 5, "filter": filter, "sort": "NAME"})),
        field("Query.product", PUBLIC, json!({"id": "$product"})),
        // This shop has no demo data.
        field("Query.demo", ABSENT, json!({})),
        change(
            "Mutation.uploadPicture",
            staff(CatalogueWrite).or(SettingsWrite),
            json!({"contentBase64": STANDARD.encode(PNG), "contentType": "image/png"}),
        ),
        field("Query.suggestions", PUBLIC, json!({"q": "oolong", "first": 3})),
        field("Query.categories", PUBLIC, json!({})),
        field("Query.categoryBySlug", PUBLIC, json!({"slug": "$category_slug"})),
        field(
            "Query.translations",
            staff(CatalogueRead),
            json!({"filter": {"language": "fr", "kind": "PRODUCT"}, "first": 5}),
        ),
        field(
            "Query.translationExport",
            staff(CatalogueRead),
            json!({"filter": {"language": "fr", "kind": "CATEGORY"}}),
        ),
        change(
            "Mutation.setTranslation",
            staff(CatalogueWrite),
            json!({"id": "$group", "language": "fr", "name": "$unique"}),
        ),
        change(
            "Mutation.importTranslations",
            staff(CatalogueWrite),
            json!({"language": "fr", "file": "ID,Field,Translation\n$group,name,$unique\n"}),
        ),
        field("Query.priceLists", staff(CatalogueRead), json!({})),
        field("Query.priceList", staff(CatalogueRead), json!({"id": "$price_list"})),
        field("Query.listPrices", staff(CatalogueRead), json!({"priceListId": "$price_list", "first": 5})),
        field("Query.priceListExport", staff(CatalogueRead), json!({"id": "$price_list"})),
        change(
            "Mutation.createPriceList",
            staff(CatalogueWrite),
            json!({"name": "Iceland", "currencyCode": "ISK", "prices": [{"productId": "$product", "amount": "900"}]}),
        ),
        change("Mutation.updatePriceList", staff(CatalogueWrite), json!({"id": "$price_list", "name": "Sale"})),
        change("Mutation.deletePriceList", staff(CatalogueWrite), json!({"id": "$price_list"})),
        change(
            "Mutation.importPrices",
            staff(CatalogueWrite),
            json!({"id": "$price_list", "contentBase64": STANDARD.encode("SKU,Price\nLISTED,900")}),
        ),
        field("Query.customerGroups", staff(CustomersRead).or(CatalogueRead), json!({})),
        field("Query.customerGroupMembers", staff(CustomersRead), json!({"groupId": "$customer_group", "first": 5})),
        field("Query.customerGroupMembership", own_or(CustomersRead), json!({"accountId": "$trade_customer"})),
        change("Mutation.createCustomerGroup", staff(CustomersWrite), json!({"name": "$unique"})),
        change(
            "Mutation.updateCustomerGroup",
            staff(CustomersWrite),
            json!({"id": "$customer_group", "name": "$unique"}),
        ),
        change("Mutation.deleteCustomerGroup", staff(CustomersWrite), json!({"id": "$customer_group"})),
        change(
            "Mutation.setCustomerGroup",
            staff(CustomersWrite),
            json!({"accountId": "$user", "groupId": "$customer_group"}),
        ),
        field("Query.productFiles", staff(CatalogueRead), json!({"productIds": ["$product"]})),
        change(
            "Mutation.createFileUpload",
            staff(CatalogueWrite),
            json!({"productId": "$product", "name": "Book.pdf", "sizeBytes": 4}),
        ),
        change("Mutation.deleteProductFile", staff(CatalogueWrite), json!({"id": "$product_file"})),
        field("Query.missedSearches", staff(CatalogueRead), json!({})),
        field("Query.redirects", staff(CatalogueRead), json!({"first": 5, "q": "old"})),
        change("Mutation.createRedirect", staff(CatalogueWrite), json!({"from": "/$unique", "to": "/products"})),
        change("Mutation.deleteRedirect", staff(CatalogueWrite), json!({"id": "$redirect"})),
        field("Query.reviews", PUBLIC, json!({"first": 5, "groupId": "$group"})),
        field("Query.reviewableProducts", HELD, json!({"orderId": "$reviewable"})),
        change("Mutation.createReview", HELD, json!({"orderId": "$reviewable", "productId": "$bought", "rating": 4})),
        change("Mutation.publishReview", staff(CatalogueWrite), json!({"id": "$review"})),
        change("Mutation.rejectReview", staff(CatalogueWrite), json!({"id": "$review", "reason": "Spam"})),
        change("Mutation.replyToReview", staff(CatalogueWrite), json!({"id": "$review", "reply": "Thanks"})),
        field("Query.currencies", PUBLIC, json!({})),
        field("Query.category", PUBLIC, json!({"id": "$category"})),
        change("Mutation.createProduct", staff(CatalogueWrite), new),
        change("Mutation.updateProduct", staff(CatalogueWrite), changed),
        change(
            "Mutation.updateProductMetadata",
            staff(CatalogueWrite),
            json!({"id": "$product", "metadata": [{"key": "origin", "value": "Uji"}]}),
        ),
        change(
            "Mutation.updateProductsBySku",
            staff(CatalogueWrite),
            json!({"items": [{"sku": "$product_sku", "stockQuantity": 7}], "reason": "Counted"}),
        ),
        field("Query.productsBySku", PUBLIC, json!({"skus": ["$product_sku"]})),
        field("Query.productChanges", staff(CatalogueRead), json!({"first": 5})),
        change("Mutation.deleteProduct", staff(CatalogueWrite), json!({"id": "$product"})),
        field("Query.productGroup", PUBLIC, json!({"id": "$group"})),
        field("Query.productOffers", PUBLIC, json!({"groupId": "$group"})),
        change(
            "Mutation.updateProductGroup",
            staff(CatalogueWrite),
            json!({"id": "$group", "name": "Gyokuro", "brand": "Uji"}),
        ),
        change(
            "Mutation.updateProducts",
            staff(CatalogueWrite),
            json!({"groupIds": ["$group"], "addCategoryId": "$category"}),
        ),
        change(
            "Mutation.setProductInputs",
            staff(CatalogueWrite),
            json!({"groupId": "$group", "inputs": [{"key": "initials", "label": "Initials", "type": "TEXT"}]}),
        ),
        change("Mutation.duplicateProductGroup", staff(CatalogueWrite), json!({"id": "$group", "name": "Bancha"})),
        change("Mutation.deleteProductGroup", staff(CatalogueWrite), json!({"id": "$group"})),
        change(
            "Mutation.adjustStock",
            staff(CatalogueWrite),
            json!({"productId": "$product", "change": 2, "reason": "found"}),
        ),
        change(
            "Mutation.createCategory",
            staff(CatalogueWrite),
            json!({"name": "$unique", "description": "All of it."}),
        ),
        change(
            "Mutation.updateCategory",
            staff(CatalogueWrite),
            json!({"id": "$category", "name": "$unique", "description": null}),
        ),
        change("Mutation.deleteCategory", staff(CatalogueWrite), json!({"id": "$category"})),
    ]
}

fn stock() -> Vec<FieldRule> {
    let (read, write) = (staff(CatalogueRead), staff(CatalogueWrite));
    let items = json!([{"productId": "$product", "quantity": 2}]);
    let transfer = json!({"fromLocationId": "$default_location", "toLocationId": "$location", "items": items});
    let bundle = json!({"productId": "$product", "components": [{"productId": "$component", "quantity": 2}]});
    vec![
        change("Mutation.countStock", write, json!({"items": [{"productId": "$product", "onHand": 7}]})),
        change("Mutation.adjustOnHand", write, json!({"productId": "$product", "change": 2, "reason": "found"})),
        change("Mutation.transferStock", write, transfer),
        field("Query.stockExport", read, json!({})),
        field("Query.incomingStock", read, json!({"first": 5, "productId": "$product"})),
        change("Mutation.createIncomingStock", write, json!({"expectedOn": "2099-05-04", "items": items})),
        change("Mutation.updateIncomingStock", write, json!({"id": "$incoming", "quantity": 3})),
        change("Mutation.receiveStock", write, json!({"items": [{"id": "$incoming", "quantity": 1}]})),
        field("Query.locations", any_staff(), json!({})),
        change("Mutation.createLocation", write, json!({"name": "$unique"})),
        change("Mutation.updateLocation", write, json!({"id": "$location", "name": "$unique"})),
        change("Mutation.deleteLocation", write, json!({"id": "$location"})),
        change("Mutation.setBundle", write, bundle),
    ]
}

fn imports() -> Vec<FieldRule> {
    let options = json!({"id": "$import", "currencyCode": "EUR", "encoding": "utf-8", "resetStock": false});
    vec![
        field("Query.productImport", staff(CatalogueRead), json!({"id": "$previewed"})),
        field("Query.productImports", staff(CatalogueRead), json!({})),
        field("Query.moveReport", staff(CatalogueRead), json!({})),
        field("Query.moveProof", staff(SettingsRead), json!({})),
        field(
            "Query.productImportLines",
            staff(CatalogueRead),
            json!({"id": "$previewed", "kind": "REFUSED", "first": 5}),
        ),
        field("Query.productExport", staff(CatalogueRead), json!({})),
        change(
            "Mutation.createProductImport",
            staff(CatalogueWrite),
            json!({"fileName": "products.csv", "sizeBytes": 20}),
        ),
        change("Mutation.previewProductImport", staff(CatalogueWrite), options),
        change("Mutation.startProductImport", staff(CatalogueWrite), json!({"id": "$previewed"})),
        change("Mutation.cancelProductImport", staff(CatalogueWrite), json!({"id": "$import"})),
        change("Mutation.proposeZones", ADMIN, json!({})),
        // The URL is invalid, so that the shop requests nothing.
        change(
            "Mutation.fetchShop",
            Access { admin: Nothing, ..ADMIN },
            json!({"source": "WOO_COMMERCE", "records": "ORDERS", "url": "none", "consumerKey": "ck", "consumerSecret": "cs"}),
        ),
        change(
            "Mutation.fetchWooCommerce",
            Access { admin: Nothing, ..ADMIN },
            json!({"kind": "ORDERS", "url": "none", "consumerKey": "ck", "consumerSecret": "cs"}),
        ),
    ]
}

fn accounts() -> Vec<FieldRule> {
    let new = json!({"email": "$unique@example.com", "username": "$unique", "password": PASSWORD});
    vec![
        field("Query.user", own_or(CustomersRead), json!({"id": "$user"})),
        // Others see themselves.
        field("Query.me", Access::of([Hidden, Nothing, Done, Nothing]), json!({})),
        field("Query.exportMyData", Access::of([Unknown, Nothing, Done, Nothing]), json!({})),
        field("Query.myAddresses", SIGNED_IN, json!({})),
        change("Mutation.saveAddress", OWN, json!({"id": "$saved_address", "address": camel_case(&address())})),
        change("Mutation.removeAddress", OWN, json!({"id": "$saved_address"})),
        field("Query.users", staff(CustomersRead), json!({"first": 5, "q": "name", "role": "USER"})),
        change("Mutation.changePassword", SIGNED_IN, json!({"currentPassword": PASSWORD, "newPassword": PASSWORD})),
        change("Mutation.deleteAccount", SIGNED_IN, json!({"password": PASSWORD})),
        change("Mutation.setUserRole", ADMIN, json!({"userId": "$user", "role": "ADMIN"})),
        with_cart(of_session(change("Mutation.refreshSession", PUBLIC, json!({})))),
        of_session(field("Mutation.logout", PUBLIC, json!({}))),
        with_cart(change("Mutation.registerUser", PUBLIC, new)),
        with_cart(change("Mutation.continueAsGuest", PUBLIC, json!({"email": "$unique@example.com"}))),
        // Nobody here is a guest.
        change(
            "Mutation.keepAccount",
            Access::of([Unknown, Hidden, Hidden, Hidden]),
            json!({"username": "$unique", "password": PASSWORD}),
        ),
        // This shop sends no email, so there are no reset links.
        field("Query.passwordResetByMail", PUBLIC, json!({})),
        field("Query.hasImportedCustomers", PUBLIC, json!({})),
        change("Mutation.requestPasswordReset", ABSENT, json!({"email": "$email"})),
        change("Mutation.resetPassword", ABSENT, json!({"token": "$uuid", "newPassword": PASSWORD})),
        field("Query.setup", staff(SettingsRead), json!({})),
        // This shop has admins, so there is no setup link.
        change(
            "Mutation.createFirstAdmin",
            ABSENT,
            json!({"token": "$uuid", "email": "$unique@example.com", "username": "$unique", "password": PASSWORD}),
        ),
        change("Mutation.testConnection", staff(SettingsWrite), json!({"service": "STRIPE"})),
        change("Mutation.testPayPalConnection", staff(SettingsWrite), json!({})),
        field("Query.connections", ADMIN, json!({})),
        field("Query.backupConnection", ADMIN, json!({})),
        // This shop has `CONSOLE_CONNECTIONS=off`.
        change(
            "Mutation.createRecoveryKey",
            ADMIN.absent(),
            json!({"password": PASSWORD, "bucket": {"url": "shop", "endpoint": "http://localhost",
                "accessKeyId": "id", "secretAccessKey": "secret"}}),
        ),
        change(
            "Mutation.connectBackups",
            ADMIN.absent(),
            json!({"password": PASSWORD, "bucket": {"url": "shop", "endpoint": "http://localhost",
                "accessKeyId": "id", "secretAccessKey": "secret"}}),
        ),
        change("Mutation.testBackupConnection", ADMIN, json!({})),
        change("Mutation.disconnectBackups", ADMIN.absent(), json!({"password": PASSWORD})),
        field("Query.loginConnection", ADMIN, json!({})),
        change(
            "Mutation.connectLogin",
            ADMIN.absent(),
            json!({"password": PASSWORD, "name": "Acme", "issuer": "http://localhost", "clientId": "id",
                "clientSecret": "secret", "shopUrl": "https://example.com"}),
        ),
        change("Mutation.disconnectLogin", ADMIN.absent(), json!({"password": PASSWORD})),
        field("Query.loginProvider", ABSENT, json!({})),
        field("Query.hasPassword", SIGNED_IN, json!({})),
        change("Mutation.beginProviderLogin", ABSENT, json!({})),
        change("Mutation.completeProviderLogin", ABSENT, json!({"attempt": "a", "state": "b", "code": "c"})),
        change("Mutation.connectStripe", ADMIN.absent(), json!({"password": PASSWORD})),
        change("Mutation.connectPayPal", ADMIN.absent(), json!({"password": PASSWORD})),
        change(
            "Mutation.connectEmail",
            ADMIN.absent(),
            json!({"password": PASSWORD, "host": "localhost", "security": "NONE", "sender": "shop@example.com",
                "shopUrl": "https://example.com"}),
        ),
        change("Mutation.disconnect", ADMIN.absent(), json!({"password": PASSWORD, "kind": "EMAIL"})),
        change("Mutation.removeDemoData", ADMIN, json!({})),
        with_cart(change("Mutation.loginUser", PUBLIC, json!({"email": "$email", "password": PASSWORD}))),
        change("Mutation.updateProfile", own_or(CustomersWrite), json!({"id": "$user", "username": "$unique"})),
    ]
}

fn members() -> Vec<FieldRule> {
    let manager = staff(SystemWrite).not_for_keys();
    let accept = json!({"token": "$invitation_token", "username": "$unique", "password": PASSWORD});
    let factors = json!({"password": PASSWORD, "code": "123456"});
    let without_totp = Access::of([Unknown, Hidden, Hidden, Hidden]);
    vec![
        field("Query.backupStatus", Access { admin: Nothing, ..staff(SystemRead) }, json!({})),
        field("Query.staffRoles", staff(SystemRead), json!({})),
        field("Query.staffMembers", staff(SystemRead), json!({})),
        field("Query.staffInvitations", staff(SystemRead), json!({})),
        field("Query.invitation", PUBLIC, json!({"token": "$invitation_token"})),
        change("Mutation.createStaffRole", manager, json!({"name": "$unique", "permissions": ["SYSTEM_READ"]})),
        change("Mutation.updateStaffRole", manager, json!({"id": "$staff_role", "name": "$unique"})),
        change("Mutation.deleteStaffRole", manager, json!({"id": "$staff_role"})),
        change("Mutation.inviteStaff", manager, json!({"email": "$unique@example.com", "roleId": "$staff_role"})),
        change("Mutation.revokeStaffInvitation", manager, json!({"id": "$invitation"})),
        change("Mutation.acceptStaffInvitation", PUBLIC, accept),
        change("Mutation.setStaffRole", manager, json!({"userId": "$member", "roleId": "$staff_role"})),
        change("Mutation.removeStaffMember", manager, json!({"userId": "$member"})),
        change("Mutation.resetStaffTotp", manager, json!({"userId": "$member"})),
        change("Mutation.beginTotpSetup", any_member(), json!({"password": PASSWORD})),
        // No caller here has two-factor authentication, or has begun its setup.
        change("Mutation.confirmTotpSetup", any_member().absent(), json!({"code": "123456"})),
        change("Mutation.regenerateRecoveryCodes", without_totp, factors.clone()),
        change("Mutation.disableTotp", without_totp, factors),
    ]
}

fn api_keys() -> Vec<FieldRule> {
    let new = json!({"name": "Warehouse", "permissions": ["SYSTEM_READ"], "expiresAt": "2100-01-01T00:00:00Z"});
    let manager = staff(SystemWrite).not_for_keys();
    vec![
        field("Query.apiKeys", staff(SystemRead), json!({"first": 5})),
        change("Mutation.createApiKey", manager, new),
        change("Mutation.revokeApiKey", manager, json!({"id": "$api_key"})),
    ]
}

fn apps() -> Vec<FieldRule> {
    vec![
        field("Query.apps", ADMIN, json!({})),
        field("Query.app", ADMIN, json!({"id": "$app"})),
        change("Mutation.createApp", ADMIN, new_app()),
        change("Mutation.updateApp", ADMIN, json!({"id": "$app", "name": "Carrier", "url": WEBHOOK_URL})),
        change("Mutation.rotateAppSecret", ADMIN, json!({"id": "$app"})),
        change("Mutation.deleteApp", ADMIN, json!({"id": "$app"})),
        field("Query.panelApps", SIGNED_IN, json!({})),
        field("Query.accountPanel", OWN_ABSENT, json!({"appId": "$app"})),
        field(
            "Query.appPanel",
            staff(OrdersRead).absent(),
            json!({"appId": "$app", "place": "ORDER", "objectId": "$order"}),
        ),
        change(
            "Mutation.runAppAction",
            staff(OrdersRead).absent(),
            json!({"appId": "$app", "place": "ORDER", "objectId": "$order", "actionId": "bonus"}),
        ),
    ]
}

fn webhooks() -> Vec<FieldRule> {
    let new = json!({"url": WEBHOOK_URL, "events": ["product.deleted"], "description": "Warehouse", "enabled": false});
    let manager = staff(SystemWrite).and(CatalogueRead);
    let changed = json!({"id": "$webhook", "url": WEBHOOK_URL, "events": ["product.created"], "description": "Till"});
    vec![
        field("Query.webhooks", staff(SystemRead), json!({})),
        field("Query.webhook", staff(SystemRead), json!({"id": "$webhook"})),
        field("Query.webhookEventTypes", staff(SystemRead), json!({})),
        field("Query.webhookDelivery", staff(SystemRead), json!({"id": "$webhook_delivery"})),
        field("Query.webhookDeliveries", staff(SystemRead), json!({"webhookId": "$webhook", "first": 5})),
        change("Mutation.createWebhook", manager, new),
        change("Mutation.updateWebhook", manager, changed),
        change("Mutation.deleteWebhook", manager, json!({"id": "$webhook"})),
        change("Mutation.encryptSecrets", ADMIN, json!({})),
        change("Mutation.rotateWebhookSecret", manager, json!({"id": "$webhook"})),
        change("Mutation.testWebhook", manager, json!({"id": "$webhook"})),
        change("Mutation.replayWebhookDelivery", manager, json!({"id": "$webhook_delivery"})),
        change("Mutation.replayFailedWebhookDeliveries", manager, json!({"webhookId": "$webhook"})),
    ]
}

fn shopping() -> Vec<FieldRule> {
    let address = camel_case(&address());
    let add = json!({"cartId": "$cart", "productId": "$product", "quantity": 1});
    let orders =
        json!({"first": 5, "status": "CONFIRMED", "from": "2020-01-01T00:00:00Z", "to": "2100-01-01T00:00:00Z"});
    let refund =
        json!({"paymentId": "$payment", "amount": {"amount": "1.00", "currencyCode": "EUR"}, "reason": "a scratch"});
    let resolve =
        json!({"paymentId": "$payment", "refundId": "$stalled", "resolution": "ABANDON", "reason": "not at Stripe"});
    let take_back = json!({"paymentId": "$payment", "refundId": "$booked", "reason": "the transfer was never made"});
    let checkout = json!({"cartId": "$cart", "paymentMethod": "pm_card_visa", "shippingAddress": address,
                          "note": "Ring twice", "newsletterConsent": true});
    let free = json!({"shipping": {"amount": "0.00", "currencyCode": "EUR"}, "taxPercent": "0", "taxIncluded": true});
    let express =
        json!({"countryCode": "$zone", "name": "Express", "price": {"amount": "9.00", "currencyCode": "CHF"}});
    let mut elsewhere = address;
    elsewhere["postalCode"] = json!("N1 9GW");
    vec![
        field("Query.cart", held_or(OrdersRead), json!({"id": "$cart"})),
        field("Query.orders", listed(OrdersRead), orders),
        field("Query.awaitingPaymentCount", staff(OrdersRead), json!({})),
        field("Query.order", own_or(OrdersRead), json!({"id": "$order"})),
        field("Query.linkedOrder", PUBLIC, json!({"id": "$order", "token": "$link"})),
        field("Query.shop", PUBLIC, json!({})),
        change(
            "Mutation.updateShop",
            staff(SettingsWrite),
            json!({"seller": {"city": "Leeds"}, "home": {"headline": "Welcome"}}),
        ),
        field("Query.countries", PUBLIC, json!({})),
        field("Query.country", PUBLIC, json!({"code": "US"})),
        field("Query.destinations", PUBLIC, json!({})),
        // The same as the default: free and untaxed shipping everywhere.
        change("Mutation.setDestination", staff(SettingsWrite), free),
        // There is no zone for Antarctica.
        change(
            "Mutation.removeDestination",
            staff(SettingsWrite).absent(),
            json!({"countryCode": "AQ", "currencyCode": "EUR"}),
        ),
        change(
            "Mutation.setDestinations",
            staff(SettingsWrite),
            json!({"countryCodes": ["NO", "SJ"], "shipping": {"amount": "9", "currencyCode": "NOK"},
                   "taxPercent": "25", "taxIncluded": true}),
        ),
        change(
            "Mutation.removeDestinations",
            staff(SettingsWrite).absent(),
            json!({"zoneId": "00000000-0000-7000-8000-000000000001"}),
        ),
        change("Mutation.setCartVatId", CART_CHANGED, json!({"cartId": "$cart", "vatId": ""})),
        field("Query.shippingMethods", PUBLIC, json!({})),
        change("Mutation.createShippingMethod", staff(SettingsWrite), express),
        change(
            "Mutation.updateShippingMethod",
            staff(SettingsWrite),
            json!({"id": "$shipping_method", "name": "Courier"}),
        ),
        change("Mutation.deleteShippingMethod", staff(SettingsWrite), json!({"id": "$shipping_method"})),
        change("Mutation.createCart", PUBLIC, json!({})),
        change("Mutation.addToCart", CART_CHANGED, add),
        change("Mutation.updateCartItem", CART_CHANGED, json!({"itemId": "$item", "quantity": 3})),
        change("Mutation.removeFromCart", CART_CHANGED, json!({"itemId": "$item"})),
        change("Mutation.clearCart", CART_CHANGED, json!({"cartId": "$cart"})),
        field("Query.markets", PUBLIC, json!({})),
        change("Mutation.setCartMarket", CART_CHANGED, json!({"cartId": "$cart", "countryCode": "GB"})),
        change("Mutation.mergeCart", OWN, json!({"cartId": "$cart"})),
        change("Mutation.checkout", OWN, checkout),
        change("Mutation.cancelOrder", own_or(RefundsWrite), json!({"id": "$order", "reason": "too expensive"})),
        change(
            "Mutation.correctOrderAddress",
            own_or(OrdersWrite),
            json!({"id": "$order", "shippingAddress": elsewhere}),
        ),
        change(
            "Mutation.shipOrder",
            staff(OrdersWrite),
            json!({"id": "$order", "tracking": {"carrier": "DHL", "number": "1"}}),
        ),
        change("Mutation.deliverOrder", staff(OrdersWrite), json!({"id": "$shipped"})),
        change("Mutation.refundPayment", staff(RefundsWrite), refund),
        change("Mutation.takeBackRefund", staff(RefundsWrite), take_back),
        change("Mutation.resolveRefund", staff(RefundsWrite), resolve),
        field("Query.paymentOptions", PUBLIC, json!({})),
        field("Query.paymentsToReview", staff(OrdersRead), json!({})),
        field("Query.refundsDue", staff(RefundsRead), json!({})),
        field(
            "Query.refundPreview",
            staff(RefundsRead),
            json!({"input": {"orderId": "$order", "items": [], "cancel": true}}),
        ),
        change(
            "Mutation.refundOrderItems",
            staff(RefundsWrite),
            json!({"orderId": "$order", "items": [{"itemId": "$order_item", "quantity": 1}], "reason": "damaged"}),
        ),
        change(
            "Mutation.cancelOrderItems",
            staff(RefundsWrite),
            json!({"orderId": "$order", "items": [{"itemId": "$order_item", "quantity": 1}], "reason": "sold out"}),
        ),
        change("Mutation.checkPayment", own_or(OrdersWrite), json!({"orderId": "$order"})),
        change("Mutation.setDownloadConsent", HELD, json!({"orderId": "$reserved", "consent": true})),
        change("Mutation.returnToCart", own_or(RefundsWrite), json!({"orderId": "$order"})),
        change("Mutation.markOrderPaid", staff(OrdersWrite), json!({"orderId": "$transfer", "note": "statement 14"})),
        change("Mutation.capturePayment", staff(OrdersWrite), json!({"orderId": "$charged_hold"})),
        change("Mutation.markOrderAsTest", staff(RefundsWrite), json!({"orderId": "$order"})),
        change("Mutation.waiveOrderBalance", staff(RefundsWrite), json!({"orderId": "$owing", "reason": "too small"})),
        field("Subscription.orderStatus", own_or(OrdersRead), json!({"orderId": "$order"})),
    ]
}

fn gift_cards() -> Vec<FieldRule> {
    let new = json!({"amount": {"amount": "25.00", "currencyCode": "EUR"}, "note": "Raffle"});
    vec![
        field("Query.giftCard", staff(RefundsRead), json!({"id": "$gift_card"})),
        field("Query.giftCards", staff(RefundsRead), json!({"first": 5, "search": "raffle"})),
        field(
            "Query.giftCardReport",
            staff(ReportsRead).or(RefundsRead),
            json!({"from": "2026-01-01", "to": "2026-12-31"}),
        ),
        change("Mutation.createGiftCard", staff(RefundsWrite), new),
        change("Mutation.updateGiftCard", staff(RefundsWrite), json!({"id": "$gift_card", "note": "Lost"})),
        // This shop sends no email.
        change("Mutation.sendGiftCard", staff(RefundsWrite).absent(), json!({"id": "$gift_card", "email": "$email"})),
        change("Mutation.sendImportedGiftCards", staff(RefundsWrite).absent(), json!({})),
        field("Query.unsentGiftCards", staff(RefundsRead), json!({})),
        change("Mutation.checkGiftCard", PUBLIC, json!({"code": "$gift_card_code"})),
        change("Mutation.revealGiftCard", HELD, json!({"orderId": "$credited", "giftCardId": "$store_credit"})),
    ]
}

fn edits() -> Vec<FieldRule> {
    let edit = json!({"orderId": "$order", "remove": [{"itemId": "$order_item", "quantity": 1}]});
    vec![
        change("Query.orderEditPreview", staff(OrdersWrite).and(RefundsWrite), edit.clone()),
        change("Mutation.editOrder", staff(OrdersWrite).and(RefundsWrite), edit),
        // The order is paid in full.
        change(
            "Mutation.payOrderBalance",
            Access::of([Unknown, Hidden, Hidden, Hidden]),
            json!({"orderId": "$order", "paymentMethod": "hosted"}),
        ),
    ]
}

fn taxes() -> Vec<FieldRule> {
    vec![
        field("Query.taxRates", staff(SettingsRead), json!({"first": 5, "countryCode": "IS"})),
        field("Query.taxClasses", staff(SettingsRead).or(CatalogueRead).or(OrdersWrite), json!({})),
        change(
            "Mutation.setTaxRate",
            staff(SettingsWrite),
            json!({"countryCode": "IS", "taxClass": "$unique", "percent": "11"}),
        ),
        change("Mutation.removeTaxRate", staff(SettingsWrite), json!({"id": "$tax_rate"})),
        change("Mutation.importTaxRates", staff(SettingsWrite), json!({"file": "IS,,,,11,VSK,1,0,1,books"})),
    ]
}

fn discounts() -> Vec<FieldRule> {
    let discount = json!({"target": "ORDER", "percent": "10", "code": "$unique", "name": "Sale", "usageLimit": 5});
    let code = json!({"cartId": "$cart", "code": "$discount_code"});
    vec![
        field("Query.discounts", staff(DiscountsRead), json!({"first": 5, "search": "$discount_code"})),
        field("Query.discount", staff(DiscountsRead), json!({"id": "$discount"})),
        change("Mutation.createDiscount", staff(DiscountsWrite), discount),
        change(
            "Mutation.updateDiscount",
            staff(DiscountsWrite),
            json!({"id": "$discount", "name": "Sale", "priority": 1}),
        ),
        change("Mutation.disableDiscount", staff(DiscountsWrite), json!({"id": "$discount"})),
        change(
            "Mutation.generateDiscountCodes",
            staff(DiscountsWrite),
            json!({"discountId": "$discount", "count": 2, "prefix": "VIP-"}),
        ),
        change("Mutation.applyDiscountCode", CART_CHANGED, code.clone()),
        change("Mutation.removeDiscountCode", CART_CHANGED, code),
    ]
}

fn parcels() -> Vec<FieldRule> {
    let tracking = json!({"carrier": "DHL", "number": "1"});
    vec![
        change("Mutation.createFulfillment", staff(OrdersWrite), json!({"orderId": "$order", "tracking": tracking})),
        change("Mutation.cancelFulfillment", staff(OrdersWrite), json!({"id": "$fulfillment"})),
        change(
            "Mutation.updateFulfillmentTracking",
            staff(OrdersWrite),
            json!({"id": "$fulfillment", "tracking": tracking}),
        ),
        change(
            "Mutation.shipOrders",
            staff(OrdersWrite),
            json!({"orders": [{"orderId": "$order", "tracking": tracking}]}),
        ),
        // The shop of these tests may call no app.
        field("Query.labelApp", staff(OrdersRead).absent(), json!({})),
        field("Query.labelQuotes", staff(OrdersWrite).absent(), json!({"orders": [{"orderId": "$order"}]})),
        change(
            "Mutation.buyLabels",
            staff(OrdersWrite).absent(),
            json!({"orders": [{"orderId": "$order", "weightGrams": 500}]}),
        ),
        change("Mutation.voidLabel", staff(OrdersWrite), json!({"id": "$label"})),
        change("Mutation.dismissLabelProblem", staff(OrdersWrite), json!({"id": "$label"})),
        change("Mutation.addOrderNote", staff(OrdersWrite), json!({"orderId": "$order", "text": "Ring twice"})),
        field("Query.orderChanges", staff(OrdersRead), json!({"first": 5})),
        change("Mutation.deleteOrderNote", staff(OrdersWrite), json!({"id": "$order_note"})),
    ]
}

fn metadata() -> Vec<FieldRule> {
    let list = json!([{"key": "note", "value": "Happy birthday"}]);
    vec![
        change("Mutation.updateCartMetadata", held_or(OrdersWrite), json!({"cartId": "$cart", "metadata": list})),
        change("Mutation.updateOrderMetadata", staff(OrdersWrite), json!({"orderId": "$order", "metadata": list})),
        change("Mutation.updateCustomerMetadata", own_or(CustomersWrite), json!({"id": "$user", "metadata": list})),
    ]
}

fn pages() -> Vec<FieldRule> {
    let page = json!({"slug": "$page", "title": "About us", "kind": "OTHER", "markdown": "Tea.", "published": true,
                      "expectedVersion": "$page_version"});
    let withdrawal = json!({"name": "Ada", "orderNumber": "P-100001", "email": "$email"});
    vec![
        field("Query.posts", PUBLIC, json!({"first": 5})),
        field("Query.post", PUBLIC, json!({"blog": "news", "slug": "$post"})),
        change(
            "Mutation.savePost",
            staff(SettingsWrite),
            json!({"blog": "news", "slug": "$post", "title": "Tea", "markdown": "Tea.", "published": true,
                   "expectedRevision": 1}),
        ),
        change("Mutation.deletePost", staff(SettingsWrite), json!({"id": "$post"})),
        change(
            "Mutation.renderEmail",
            staff(SettingsWrite),
            json!({"wording": {"template": "invoice", "language": "en"}}),
        ),
        field("Query.pages", PUBLIC, json!({})),
        field("Query.page", PUBLIC, json!({"slug": "$page"})),
        field("Query.terms", PUBLIC, json!({"version": "$terms"})),
        field("Query.pagePreview", staff(SettingsRead), json!({"markdown": "Tea."})),
        change("Mutation.savePage", staff(SettingsWrite), page),
        change("Mutation.deletePage", staff(SettingsWrite), json!({"slug": "$page"})),
        field("Query.withdrawals", staff(OrdersRead), json!({"first": 5, "status": "OPEN"})),
        field("Query.marginReport", staff(ReportsRead), json!({"from": "2020-01-01", "to": "2020-12-31"})),
        field(
            "Query.salesBreakdown",
            staff(ReportsRead),
            json!({"by": "PRODUCT", "from": "2026-01-01", "to": "2026-12-31"}),
        ),
        field("Query.salesSummary", staff(ReportsRead), json!({"from": "2026-01-01", "to": "2026-12-31"})),
        field("Query.taxReport", staff(ReportsRead), json!({"from": "2026-01-01", "to": "2026-12-31"})),
        field("Query.invoices", staff(OrdersRead), json!({"first": 5, "from": "2026-01-01", "search": "P-100001"})),
        change("Mutation.issueInvoice", staff(OrdersWrite), json!({"orderId": "$invoiced"})),
        field("Query.openWithdrawalCount", staff(OrdersRead), json!({})),
        // This shop does not offer the form.
        change("Mutation.submitWithdrawal", ABSENT, withdrawal),
        change("Mutation.completeWithdrawal", staff(OrdersWrite), json!({"id": "$withdrawal"})),
    ]
}

fn storefront() -> Vec<FieldRule> {
    let link = json!({"title": "Tea", "url": "/products"});
    let sections = json!([{"kind": "HERO", "heading": "Tea", "link": link}]);
    vec![
        field("Query.checkoutFields", PUBLIC, json!({})),
        field("Query.fieldDefinitions", Permission::ALL.into_iter().fold(staff(SettingsRead), Access::or), json!({})),
        change(
            "Mutation.defineField",
            staff(SettingsWrite),
            json!({"owner": "CUSTOMER", "key": "born", "type": "DATE", "label": "Born"}),
        ),
        change("Mutation.removeField", staff(SettingsWrite).absent(), json!({"owner": "ORDER", "key": "unknown"})),
        field("Query.menu", PUBLIC, json!({"handle": "main"})),
        field("Query.sections", PUBLIC, json!({})),
        field("Query.editableMenu", staff(SettingsRead), json!({"handle": "main"})),
        field("Query.layout", staff(SettingsRead), json!({})),
        field("Query.sectionsPreview", staff(SettingsRead), json!({"sections": sections})),
        change("Mutation.uploadFont", staff(SettingsWrite), json!({"contentBase64": FONT})),
        change("Mutation.saveMenu", staff(SettingsWrite), json!({"handle": "main", "items": [link]})),
        change("Mutation.saveSections", staff(SettingsWrite), json!({"sections": sections})),
        field("Query.visitors", staff(ReportsRead), json!({"from": "2026-01-01", "to": "2026-12-31"})),
        field("Query.abandonedCheckouts", staff(OrdersRead), json!({"first": 5})),
        field("Query.abandonedCheckoutSummary", staff(OrdersRead), json!({})),
        field("Query.missingPaths", staff(CatalogueRead), json!({})),
        // This shop sends no email.
        change("Mutation.sendContactMessage", ABSENT, json!({"name": "Ada", "email": "$email", "message": "Hello"})),
        change("Mutation.subscribeToNewsletter", ABSENT, json!({"email": "$email"})),
        change("Mutation.setCheckoutReminder", ABSENT, json!({"cartId": "$cart", "email": "$email"})),
        change("Mutation.requestStockNotification", ABSENT, json!({"productId": "$product", "email": "$email"})),
        change("Mutation.recoverCart", ABSENT, json!({"token": "$unique"})),
        change("Mutation.confirmStockNotification", ABSENT, json!({"token": "$unique"})),
        change("Mutation.confirmNewsletter", ABSENT, json!({"token": "$unique"})),
    ]
}

fn returns() -> Vec<FieldRule> {
    let request = json!({"orderId": "$returnable", "items": [{"itemId": "$returnable_item", "quantity": 1}],
                         "reason": "DAMAGED", "comment": "Dented."});
    vec![
        field("Query.returns", staff(OrdersRead), json!({"first": 5, "status": "REQUESTED"})),
        field("Query.openReturnCount", staff(OrdersRead), json!({})),
        // It asks for no login, because a link's token will do.
        change("Mutation.requestReturn", held_or(OrdersWrite), request),
        change("Mutation.approveReturn", staff(OrdersWrite), json!({"id": "$requested_return", "message": "Sorry."})),
        change("Mutation.declineReturn", staff(OrdersWrite), json!({"id": "$requested_return", "message": "Sorry."})),
        change("Mutation.receiveReturn", staff(OrdersWrite), json!({"id": "$approved_return", "restock": true})),
        change(
            "Mutation.refundReturn",
            staff(RefundsWrite),
            json!({"id": "$received_return", "refundShipping": false}),
        ),
        change("Mutation.closeReturn", staff(OrdersWrite), json!({"id": "$approved_return", "message": "Sorry."})),
    ]
}

fn operators() -> Vec<FieldRule> {
    let replay = json!({"service": OPERATED, "queue": "$queue", "ids": ["$dead_letter"]});
    let discard = json!({"service": OPERATED, "queue": "$queue", "ids": ["$dead_letter"], "reason": "made by a test"});
    let event = json!({"service": OPERATED, "eventId": "$event"});
    let discard_event = json!({"service": OPERATED, "eventId": "$event", "reason": "made by a test"});
    vec![
        field(
            "Query.deadLetters",
            staff(SystemRead),
            json!({"first": 5, "service": OPERATED, "queue": "$queue", "about": "x"}),
        ),
        field(
            "Query.deadLetter",
            staff(SystemRead),
            json!({"service": OPERATED, "queue": "$queue", "id": "$dead_letter"}),
        ),
        field("Query.shopProblems", staff(SystemRead), json!({})),
        field("Query.outboxes", staff(SystemRead), json!({})),
        field("Query.outboxEvents", staff(SystemRead), json!({"first": 5, "service": OPERATED, "status": "FAILED"})),
        field("Query.outboxEvent", staff(SystemRead), json!({"service": OPERATED, "eventId": "$event"})),
        field("Query.sagas", staff(SystemRead), json!({"first": 5, "status": "CONFIRMED"})),
        field("Query.saga", staff(SystemRead), json!({"id": "$order"})),
        field("Query.reports", staff(ReportsRead), json!({})),
        field("Query.queues", staff(SystemRead), json!({})),
        field("Query.operatorActs", staff(SystemRead), json!({"first": 5, "after": "$uuid", "about": "$uuid"})),
        field(
            "Query.search",
            Permission::ALL.into_iter().fold(staff(OrdersRead), Access::or),
            json!({"text": "$order"}),
        ),
        change("Mutation.replayDeadLetters", staff(SystemWrite), replay),
        change("Mutation.discardDeadLetters", staff(SystemWrite), discard),
        change("Mutation.retryOutboxEvent", staff(SystemWrite), event),
        change("Mutation.discardOutboxEvent", staff(SystemWrite), discard_event),
        // Poison is for demo shops.
        change("Mutation.sendPoisonMessage", staff(SystemWrite).absent(), json!({})),
        change("Mutation.retrySaga", staff(SystemWrite), json!({"id": "$stuck"})),
    ]
}

/// Converts the keys of an object from `full_name` to `fullName`.
fn camel_case(object: &Value) -> Value {
    let name = |name: &str| {
        let mut words = name.split('_');
        let first = words.next().unwrap_or_default().to_owned();
        words.fold(first, |name, word| name + &word[..1].to_uppercase() + &word[1..])
    };
    object.as_object().into_iter().flatten().map(|(key, value)| (name(key), value.clone())).collect()
}

fn daily_work() -> Vec<FieldRule> {
    let (items, to) = (json!([{"productId": "$product", "quantity": 1}]), camel_case(&address()));
    vec![
        // This shop sends no email.
        change("Mutation.requestEmailVerification", Access::of([Unknown, Hidden, Hidden, Hidden]), json!({})),
        change("Mutation.verifyEmail", Access::of([Unknown, Hidden, Hidden, Hidden]), json!({"token": "$uuid"})),
        change(
            "Mutation.resendOrderEmail",
            staff(OrdersWrite).absent(),
            json!({"orderId": "$order", "emailId": "$uuid"}),
        ),
        field("Query.erasureDelays", SIGNED_IN, json!({})),
        field("Query.retention", staff(SettingsWrite), json!({})),
        field("Query.guestOrders", SIGNED_IN, json!({"first": 5})),
        field("Query.myImportedOrders", SIGNED_IN, json!({"first": 5})),
        field("Query.importedOrders", staff(OrdersRead), json!({"first": 5, "q": "#1"})),
        field("Query.importedOrder", staff(OrdersRead), json!({"id": "$imported_order"})),
        field("Query.importedOrderReport", staff(ReportsRead), json!({})),
        field("Query.orderHistory", staff(OrdersRead), json!({"orderId": "$order"})),
        field("Query.ordersByIds", staff(OrdersRead), json!({"ids": ["$order"]})),
        change("Mutation.tagOrders", staff(OrdersWrite), json!({"orderIds": ["$order"], "add": ["gift"]})),
        field(
            "Query.trackingFilePreview",
            staff(OrdersWrite),
            json!({"contentBase64": STANDARD.encode("P-100001,1Z9,UPS")}),
        ),
        field("Query.customers", staff(CustomersRead), json!({"first": 5, "q": "$email"})),
        field("Query.customer", staff(CustomersRead), json!({"id": "$customer"})),
        field("Query.customersByIds", staff(CustomersRead), json!({"ids": ["$customer"]})),
        change("Mutation.tagCustomers", staff(CustomersWrite), json!({"customerIds": ["$customer"], "add": ["trade"]})),
        field("Query.customerData", staff(CustomersRead).and(OrdersRead), json!({"id": "$customer"})),
        change(
            "Mutation.createCustomer",
            staff(CustomersWrite),
            json!({"email": "$unique@example.com", "name": "Ines"}),
        ),
        change("Mutation.updateCustomer", staff(CustomersWrite), json!({"id": "$customer", "tags": ["trade"]})),
        change("Mutation.detachOrder", staff(CustomersWrite), json!({"orderId": "$guest_order"})),
        change("Mutation.eraseCustomer", staff(CustomersWrite), json!({"id": "$customer"})),
        field("Query.draftOrders", staff(OrdersWrite), json!({"first": 5})),
        field("Query.draftOrder", staff(OrdersWrite), json!({"id": "$draft"})),
        change("Query.draftOrderPreview", staff(OrdersWrite), json!({"items": items, "shippingAddress": to})),
        change(
            "Mutation.createDraftOrder",
            staff(OrdersWrite),
            json!({"email": "$email", "items": items, "shippingAddress": to}),
        ),
        change(
            "Mutation.updateDraftOrder",
            staff(OrdersWrite),
            json!({"id": "$draft", "email": "$email", "items": items, "shippingAddress": to}),
        ),
        change("Mutation.deleteDraftOrder", staff(OrdersWrite), json!({"id": "$draft"})),
        change("Mutation.completeDraftOrder", staff(OrdersWrite), json!({"id": "$draft", "paymentMethod": "paid"})),
    ]
}
