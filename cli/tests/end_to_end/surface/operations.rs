//! Access rules and sample requests for each REST operation.

use reqwest::Method;
use serde_json::{Value, json};
use service::Permission::*;

use super::access::*;
use super::fixtures::{PASSWORD, WEBHOOK_URL, address, new_app};
use super::openapi::Operation;
use crate::support::imported;

/// The minimum content that passes as a PNG image.
pub const PNG: &[u8] = b"\x89PNG\r\n\x1a\n and nothing else";

/// The minimum content that passes as a font, in Base64: a WOFF2 header that states its own length.
pub const FONT: &str = "d09GMk9UVE8AAAAwAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA";

/// A product file without variants that could be imported, so that importing it leaves the catalogue as it is.
pub const PRODUCT_FILE: &[u8] = b"sku,price\nUNKNOWN,5\n";

/// Rule for one operation. In `uri` and `body`, `$name` stands for one of the owner's resources.
#[derive(Debug, Clone)]
pub struct Rule {
    /// Service name, or `*` for all services.
    pub service: &'static str,
    pub method: Method,
    pub path: &'static str,
    pub access: Access,
    pub uri: &'static str,
    pub body: Option<Value>,
    /// Content type and bytes of a non-JSON body.
    pub upload: Option<(&'static str, &'static [u8])>,
    pub headers: &'static [(&'static str, &'static str)],
    /// Body fields that accept any text of any length.
    pub takes_any: &'static [&'static str],
    /// Status code on success.
    pub status: u16,
}

impl Rule {
    fn new(service: &'static str, method: Method, path: &'static str, access: Access, status: u16) -> Rule {
        Rule {
            service,
            method,
            path,
            access,
            uri: path,
            body: None,
            upload: None,
            headers: &[],
            takes_any: &[],
            status,
        }
    }

    fn at(self, uri: &'static str) -> Rule {
        Rule { uri, ..self }
    }

    fn body(self, body: Value) -> Rule {
        Rule { body: Some(body), ..self }
    }

    fn responds(self, status: u16) -> Rule {
        Rule { status, ..self }
    }

    fn headers(self, headers: &'static [(&'static str, &'static str)]) -> Rule {
        Rule { headers, ..self }
    }

    fn upload(self, content_type: &'static str, bytes: &'static [u8]) -> Rule {
        Rule { upload: Some((content_type, bytes)), ..self }
    }

    fn takes_any(self, places: &'static [&'static str]) -> Rule {
        Rule { takes_any: places, ..self }
    }

    /// Whether this rule applies to the operation.
    pub fn describes(&self, operation: &Operation) -> bool {
        (self.service == operation.service || self.service == "*")
            && self.method == operation.method
            && self.path == operation.path
    }
}

fn get(service: &'static str, path: &'static str, access: Access) -> Rule {
    Rule::new(service, Method::GET, path, access, 200)
}

fn post(service: &'static str, path: &'static str, access: Access) -> Rule {
    Rule::new(service, Method::POST, path, access, 200)
}

fn put(service: &'static str, path: &'static str, access: Access) -> Rule {
    Rule::new(service, Method::PUT, path, access, 200)
}

fn patch(service: &'static str, path: &'static str, access: Access) -> Rule {
    Rule::new(service, Method::PATCH, path, access, 200)
}

fn delete(service: &'static str, path: &'static str, access: Access) -> Rule {
    Rule::new(service, Method::DELETE, path, access, 204)
}

/// Returns the rules for all operations. The first matching rule applies.
pub fn rules() -> Vec<Rule> {
    [
        users(),
        daily_work(),
        api_keys(),
        connections(),
        members(),
        products(),
        stock(),
        imports(),
        carts(),
        parcels(),
        metadata(),
        discounts(),
        pages(),
        storefront(),
        taxes(),
        orders(),
        returns(),
        payments(),
        gift_cards(),
        edits(),
        analytics(),
        webhooks(),
        apps(),
        product_files(),
        operators(),
    ]
    .concat()
}

/// Returns the rules for [`super::openapi::file_routes`].
pub fn file_rules() -> Vec<Rule> {
    vec![
        post("gateway", "/pictures", staff(CatalogueWrite).or(SettingsWrite)).upload("image/png", PNG).responds(201),
        get("gateway", "/pictures/{file}", PUBLIC).at("/pictures/$upload"),
        get("gateway", "/images/{file}", PUBLIC).at("/images/$picture"),
        put("gateway", "/imports/{id}/chunks/{number}", staff(CatalogueWrite))
            .at("/imports/$import/chunks/0")
            .upload("application/octet-stream", PRODUCT_FILE)
            .responds(204),
        post("gateway", "/tax-rate-imports", staff(SettingsWrite)).upload("text/csv", b"IS,,,,11,VSK,1,0,1,books"),
        get("gateway", "/file-uploads/{id}", staff(CatalogueWrite)).at("/file-uploads/$file_upload"),
        put("gateway", "/file-uploads/{id}", staff(CatalogueWrite))
            .at("/file-uploads/$file_upload")
            .upload("application/octet-stream", b"book"),
        get("gateway", "/downloads/product-files/{id}", staff(CatalogueRead))
            .at("/downloads/product-files/$product_file"),
        get("gateway", "/downloads/files/{id}", PUBLIC)
            .at("/downloads/files/$product_file?order=$order&token=forged")
            .responds(404),
        post("gateway", "/mcp", any_staff()).body(json!({"jsonrpc": "2.0", "id": 1, "method": "tools/list"})),
        post("gateway", "/downloads/labels", staff(OrdersRead)).body(json!({"ids": ["$label"]})),
        get("gateway", "/downloads/invoices/{file}", held_or(OrdersRead)).at("/downloads/invoices/$invoice.pdf"),
        get("gateway", "/downloads/books/{file}", staff(ReportsRead))
            .at("/downloads/books/orders.csv?from=2026-01-01&to=2026-01-31"),
    ]
}

fn users() -> Vec<Rule> {
    let new = json!({"email": "$unique@example.com", "username": "$unique", "password": PASSWORD});
    let login = json!({"email": "$email", "password": PASSWORD});
    let change = json!({"current_password": PASSWORD, "new_password": PASSWORD});
    vec![
        post("users", "/register", PUBLIC).body(new).responds(201),
        post("users", "/guests", PUBLIC).body(json!({"email": "$unique@example.com"})).responds(201),
        post("users", "/guests/buyers", ADMIN).body(json!({"user_ids": ["$user"]})).responds(204),
        post("users", "/guests/join", SIGNED_IN).body(json!({"refresh_token": "$uuid"})),
        post("users", "/guests/{id}/detach", staff(CustomersWrite))
            .at("/guests/$user/detach")
            .body(json!({"email": "$unique@example.com"}))
            .responds(409),
        get("users", "/guests/idle", ADMIN).at("/guests/idle?days=180"),
        post("users", "/guests/expire", ADMIN).body(json!({"user_ids": ["$user"]})),
        get("users", "/erasures", ADMIN),
        post("users", "/erasures/finish", ADMIN).body(json!({"user_ids": ["$user"]})).responds(204),
        post("users", "/imported-people", ADMIN).body(json!({"dry_run": true, "people": [{"email": "a@example.com"}]})),
        post("users", "/imported-passwords", ADMIN)
            .body(json!({"batch": {"import_id": "$user", "source": "woocommerce", "dry_run": true}, "records": []})),
        post("cart", "/imported-discounts", ADMIN)
            .body(json!({"batch": {"import_id": "$user", "source": "shopify", "dry_run": true}, "records": []})),
        post("cart", "/imported-code-uses", ADMIN).body(json!({"records": []})).responds(204),
        get("users", "/addresses", SIGNED_IN),
        post("users", "/addresses", OWN)
            .body(json!({"id": "$saved_address", "address": address(), "is_default": true})),
        delete("users", "/addresses/{id}", OWN).at("/addresses/$saved_address").responds(200),
        // Nobody here is a guest.
        post("users", "/keep-account", SIGNED_IN)
            .body(json!({"username": "$unique", "password": PASSWORD}))
            .responds(409),
        post("users", "/login", PUBLIC).body(login),
        post("users", "/refresh", PUBLIC).body(json!({"refresh_token": "$refresh"})),
        // A refresh token is enough to end its session. An unknown token ends none.
        post("users", "/logout", PUBLIC)
            .body(json!({"refresh_token": "$refresh"}))
            .responds(204)
            .takes_any(&["/refresh_token"]),
        post("users", "/password", SIGNED_IN).body(change).responds(204),
        // This shop sends no email, so there are no reset links.
        get("users", "/password/forgotten", PUBLIC),
        post("users", "/password/forgotten", PUBLIC).body(json!({"email": "$email"})).responds(409),
        post("users", "/password/reset", PUBLIC)
            .body(json!({"token": "$uuid", "new_password": PASSWORD}))
            .responds(422),
        get("users", "/profile/{id}", own_or(CustomersRead)).at("/profile/$user"),
        patch("users", "/profile/{id}", own_or(CustomersWrite))
            .at("/profile/$user")
            .body(json!({"username": "$unique"})),
        delete("users", "/profile/{id}", own_or(CustomersWrite)).at("/profile/$user"),
        get("users", "/profile/{id}/export", own_or(CustomersRead)).at("/profile/$user/export"),
        post("users", "/profile/{id}/role", ADMIN).at("/profile/$user/role").body(json!({"role": "admin"})),
        post("users", "/close-account", SIGNED_IN).body(json!({"password": PASSWORD})).responds(204),
        get("users", "/users", staff(CustomersRead)).at("/users?q=name&role=user&limit=5"),
        get("users", "/setup", staff(SettingsRead)),
        get("users", "/setup/shop", staff(SettingsRead)),
        get("users", "/backups", staff(SystemRead)),
        // This shop has admins, so there is no setup link.
        post("users", "/setup/admin", PUBLIC)
            .body(
                json!({"token": "$uuid", "email": "$unique@example.com", "username": "$unique", "password": PASSWORD}),
            )
            .responds(422),
        delete("users", "/setup/demo-logins", ADMIN),
        post("users", "/setup/test-email", staff(SettingsWrite)).responds(409),
        get("users", "/revocations", ADMIN).at("/revocations?since_us=1"),
        get("users", "/users/by-ids", listed(CustomersRead)).at("/users/by-ids?ids=$user"),
    ]
}

fn members() -> Vec<Rule> {
    let manager = staff(SystemWrite).not_for_keys();
    let role = json!({"name": "$unique", "permissions": ["SYSTEM_READ"]});
    let accept = json!({"token": "$invitation_token", "username": "$unique", "password": PASSWORD});
    let factors = json!({"password": PASSWORD, "code": "123456"});
    let change = json!({"current_password": PASSWORD, "new_password": PASSWORD});
    vec![
        get("users", "/staff/roles", staff(SystemRead)),
        post("users", "/staff/roles", manager).body(role.clone()).responds(201),
        patch("users", "/staff/roles/{id}", manager).at("/staff/roles/$staff_role").body(role),
        delete("users", "/staff/roles/{id}", manager).at("/staff/roles/$staff_role"),
        get("users", "/staff/members", staff(SystemRead)),
        post("users", "/staff/members/{id}/role", manager)
            .at("/staff/members/$member/role")
            .body(json!({"role_id": "$staff_role"})),
        delete("users", "/staff/members/{id}", manager).at("/staff/members/$member"),
        delete("users", "/staff/members/{id}/totp", manager).at("/staff/members/$member/totp"),
        get("users", "/staff/invitations", staff(SystemRead)),
        post("users", "/staff/invitations", manager)
            .body(json!({"email": "$unique@example.com", "role_id": "$staff_role"}))
            .responds(201),
        delete("users", "/staff/invitations/{id}", manager).at("/staff/invitations/$invitation"),
        post("users", "/invitation/preview", PUBLIC).body(json!({"token": "$invitation_token"})),
        post("users", "/invitation/accept", PUBLIC).body(accept),
        get("users", "/totp", SIGNED_IN),
        post("users", "/totp/setup", any_member()).body(json!({"password": PASSWORD})),
        // No caller here has two-factor authentication, or has begun its setup.
        post("users", "/totp/confirm", any_member()).body(json!({"code": "123456"})).responds(409),
        post("users", "/totp/recovery-codes", SIGNED_IN).body(factors.clone()).responds(409),
        post("users", "/totp/encrypt-secrets", ADMIN).responds(204),
        post("users", "/totp/disable", SIGNED_IN).body(factors).responds(409),
        post("users", "/password/change", SIGNED_IN).body(change),
    ]
}

fn api_keys() -> Vec<Rule> {
    let new = json!({"name": "Warehouse", "permissions": ["SYSTEM_READ"], "expires_at": "2100-01-01T00:00:00Z"});
    let manager = staff(SystemWrite).not_for_keys();
    vec![
        get("users", "/api-keys", staff(SystemRead)).at("/api-keys?limit=5"),
        get("users", "/api-keys/by-ids", staff(SystemRead)).at("/api-keys/by-ids?ids=$api_key"),
        post("users", "/api-keys", manager).body(new).responds(201),
        post("users", "/api-keys/{id}/revoke", manager).at("/api-keys/$api_key/revoke"),
        post("users", "/api-keys/token", PUBLIC).body(json!({"key": "$api_secret"})),
    ]
}

fn products() -> Vec<Rule> {
    let price = json!({"amount": "12.50", "currency": "EUR"});
    let new = json!({"name": "Sencha", "sku": "$sku", "price": price, "description": "Green.", "stock_quantity": 3,
                     "category_id": "$category", "image_url": "/images/a.svg"});
    let change = json!({"name": "Gyokuro", "description": "Greener.", "price": price, "stock_quantity": 4});
    let filter = "/products?q=tea&category=$category&min_price=1.00&max_price=9.00&in_stock=true&sort=name&limit=5";
    vec![
        get("products", "/products", PUBLIC).at(filter),
        post("products", "/products", staff(CatalogueWrite)).body(new).responds(201),
        get("products", "/remote-images", staff(SettingsRead)),
        get("products", "/move-report", staff(CatalogueRead)),
        get("products", "/move-proof", staff(SettingsRead)),
        post("products", "/proposed-zones", ADMIN).responds(202),
        get("products", "/demo-data", staff(SettingsRead)),
        delete("products", "/demo-data", ADMIN).responds(200),
        get("products", "/products/facets", PUBLIC).at("/products/facets?q=tea&in_stock=true"),
        get("products", "/missed-searches", staff(CatalogueRead)),
        get("products", "/products/suggestions", PUBLIC).at("/products/suggestions?q=oolong"),
        get("products", "/products/related", PUBLIC).at("/products/related?ids=$product&limit=2"),
        get("products", "/products/stock", staff(CatalogueRead)).at("/products/stock?ids=$product&limit=5"),
        get("products", "/products/batch", PUBLIC).at("/products/batch?ids=$product"),
        get("products", "/products/{id}", PUBLIC).at("/products/$product"),
        patch("products", "/products/{id}", staff(CatalogueWrite))
            .at("/products/$product")
            .body(change)
            .headers(&[("if-match", "*")]),
        delete("products", "/products/{id}", staff(CatalogueWrite)).at("/products/$product"),
        get("products", "/products/{id}/stock", staff(CatalogueRead)).at("/products/$product/stock?limit=5"),
        post("products", "/products/{id}/stock", staff(CatalogueWrite))
            .at("/products/$product/stock")
            .body(json!({"adjust": 2, "reason": "found behind a shelf"})),
        get("products", "/products/attributes", PUBLIC).at("/products/attributes?q=tea&grouped=true"),
        get("products", "/products/prices", staff(CatalogueRead)).at("/products/prices?ids=$product"),
        get("products", "/products/changes", staff(CatalogueRead)).at("/products/changes?limit=5"),
        get("products", "/products/private-metadata", staff(CatalogueRead))
            .at("/products/private-metadata?ids=$product"),
        post("products", "/products/headings", staff(ReportsRead)).body(json!({"ids": ["$product"]})),
        post("products", "/products/costs", staff(CatalogueRead)).body(json!({"items": [{"product_id": "$product"}]})),
        post("products", "/products/sku-lookup", PUBLIC).body(json!({"skus": ["$product_sku"]})),
        post("products", "/products/sku-updates", staff(CatalogueWrite))
            .body(json!({"items": [{"sku": "$product_sku", "stock_quantity": 7}], "reason": "Counted"})),
        get("products", "/product-groups/batch", PUBLIC).at("/product-groups/batch?ids=$group"),
        get("products", "/product-groups/by-slug", PUBLIC).at("/product-groups/by-slug?slug=$slug"),
        get("products", "/product-groups/{id}", PUBLIC).at("/product-groups/$group"),
        get("products", "/product-groups/{id}/variants", PUBLIC).at("/product-groups/$group/variants"),
        patch("products", "/product-groups/{id}", staff(CatalogueWrite))
            .at("/product-groups/$group")
            .body(json!({"name": "Gyokuro"})),
        post("products", "/product-groups/{id}/duplicate", staff(CatalogueWrite))
            .at("/product-groups/$group/duplicate")
            .body(json!({"name": "Bancha"})),
        delete("products", "/product-groups/{id}", staff(CatalogueWrite)).at("/product-groups/$group").responds(200),
        patch("products", "/product-groups", staff(CatalogueWrite))
            .body(json!({"group_ids": ["$group"], "draft": true})),
        get("products", "/categories", PUBLIC).at("/categories?limit=5"),
        post("products", "/categories", staff(CatalogueWrite))
            .body(json!({"name": "$unique", "description": "All of it."}))
            .responds(201),
        get("products", "/translations", staff(CatalogueRead)).at("/translations?language=fr&kind=product&limit=5"),
get("products", "/translations/languages", PUBLIC),
patch("products", "/translations", staff(CatalogueWrite)).body(json!({"language": "fr", "changes": [
            {"id": "$group", "key": "name", "text": "$unique"}, {"id": "$group", "key": "description", "text": "Doux"}]})),
get("products", "/redirects", staff(CatalogueRead)).at("/redirects?q=old&limit=5"),
        post("products", "/redirects", staff(CatalogueWrite))
            .body(json!({"from": "/$unique", "to": "/products"}))
            .responds(201),
        delete("products", "/redirects/{id}", staff(CatalogueWrite)).at("/redirects/$redirect").responds(200),
        get("products", "/price-lists", staff(CatalogueRead)),
        post("products", "/price-lists", staff(CatalogueWrite)).body(json!({"name": "Iceland", "currency_code": "ISK"})).responds(201),
        patch("products", "/price-lists/{id}", staff(CatalogueWrite)).at("/price-lists/$price_list").body(json!({"name": "Sale"})),
        delete("products", "/price-lists/{id}", staff(CatalogueWrite)).at("/price-lists/$price_list"),
        get("products", "/price-lists/{id}/prices", staff(CatalogueRead)).at("/price-lists/$price_list/prices?limit=5"),
        get("products", "/price-lists/{id}/export", staff(CatalogueRead)).at("/price-lists/$price_list/export"),
        post("products", "/price-lists/{id}/import", staff(CatalogueWrite)).at("/price-lists/$price_list/import").upload("text/csv", b"SKU,Price,Name\nLISTED,900,Tea"),
        get("products", "/prices/markets", ADMIN),
        post("products", "/prices/lookup", ADMIN).body(json!({"lines": [{"product_id": "$product", "quantity": 1}]})),
        post("products", "/prices/regular", ADMIN).body(json!({"lookup": {"lines": [{"product_id": "$product", "quantity": 1}]}})),
        get("products", "/customer-groups", staff(CustomersRead).or(CatalogueRead)),
        post("products", "/customer-groups", staff(CustomersWrite)).body(json!({"name": "$unique"})).responds(201),
        patch("products", "/customer-groups/{id}", staff(CustomersWrite)).at("/customer-groups/$customer_group").body(json!({"name": "$unique"})),
        delete("products", "/customer-groups/{id}", staff(CustomersWrite)).at("/customer-groups/$customer_group"),
        get("products", "/customer-groups/{id}/members", staff(CustomersRead)).at("/customer-groups/$customer_group/members?limit=5"),
        get("products", "/memberships/{id}", own_or(CustomersRead)).at("/memberships/$user"),
        put("products", "/memberships/{id}", staff(CustomersWrite)).at("/memberships/$user").body(json!({"group_id": "$customer_group"})),
        get("products", "/reviews", PUBLIC).at("/reviews?group_id=$group&limit=5"),
        post("products", "/reviews", ADMIN).body(json!({"product_id": "$product", "rating": 4})).responds(201),
        patch("products", "/reviews/{id}", staff(CatalogueWrite)).at("/reviews/$review").body(json!({"status": "rejected", "reason": "Spam"})),
        post("products", "/reviews/lookup", ADMIN).body(json!({"user_ids": ["$user"], "product_ids": ["$product"]})),
        post("products", "/reviews/erasure", ADMIN).body(json!({"user_ids": ["$uuid"], "order_ids": ["$uuid"]})).responds(204),
        post("products", "/redirects/lookup", PUBLIC).body(json!({"paths": ["/old"]})),
        get("products", "/categories/by-slug", PUBLIC).at("/categories/by-slug?slug=$category_slug"),
        get("products", "/categories/largest", PUBLIC),
        get("products", "/categories/covers", PUBLIC).at("/categories/covers?ids=$category"),
        get("products", "/categories/batch", PUBLIC).at("/categories/batch?ids=$category"),
        get("products", "/categories/facets", PUBLIC).at("/categories/facets?ids=$category"),
        get("products", "/categories/products", PUBLIC).at("/categories/products?ids=$category&limit=5"),
        get("products", "/categories/{id}", PUBLIC).at("/categories/$category"),
        patch("products", "/categories/{id}", staff(CatalogueWrite))
            .at("/categories/$category")
            .body(json!({"name": "$unique"})),
        delete("products", "/categories/{id}", staff(CatalogueWrite)).at("/categories/$category"),
        get("products", "/images/{file}", PUBLIC).at("/images/$picture"),
        post("products", "/pictures", staff(CatalogueWrite).or(SettingsWrite)).upload("image/png", PNG).responds(201),
        get("products", "/pictures/{file}", PUBLIC).at("/pictures/$upload"),
    ]
}

fn stock() -> Vec<Rule> {
    let (read, write) = (staff(CatalogueRead), staff(CatalogueWrite));
    let items = json!([{"product_id": "$product", "quantity": 2}]);
    let count = json!({"items": [{"product_id": "$product", "on_hand": 7}], "reason": "Stocktake"});
    let transfer = json!({"from_location_id": "$default_location", "to_location_id": "$location", "items": items});
    vec![
        get("products", "/stock", read).at("/stock?ids=$product"),
        get("products", "/stock/shipped", staff(OrdersRead)).at("/stock/shipped?ids=$order"),
        get("products", "/stock/shortages", staff(OrdersRead)).at("/stock/shortages?ids=$order"),
        post("products", "/stock/counts", write).body(count),
        post("products", "/stock/adjustments", write)
            .body(json!({"product_id": "$product", "change": 2, "reason": "found"})),
        post("products", "/stock/transfers", write).body(transfer).responds(204),
        get("products", "/stock/incoming", read).at("/stock/incoming?product_id=$product&limit=5"),
        post("products", "/stock/incoming", write)
            .body(json!({"expected_on": "2099-05-04", "items": items}))
            .responds(201),
        patch("products", "/stock/incoming/{id}", write).at("/stock/incoming/$incoming").body(json!({"quantity": 3})),
        post("products", "/stock/receipts", write).body(json!({"items": [{"id": "$incoming", "quantity": 1}]})),
        get("products", "/stock/export", read),
        get("products", "/products/{id}/stock-movements", read).at("/products/$product/stock-movements?limit=5"),
        put("products", "/products/{id}/bundle", write)
            .at("/products/$product/bundle")
            .body(json!({"components": [{"product_id": "$component", "quantity": 2}]})),
        get("products", "/locations", any_staff()),
        post("products", "/locations", write).body(json!({"name": "$unique"})).responds(201),
        patch("products", "/locations/{id}", write).at("/locations/$location").body(json!({"name": "$unique"})),
        delete("products", "/locations/{id}", write).at("/locations/$location").responds(204),
        get("products", "/order-stock/{id}/bundles", ADMIN).at("/order-stock/$order/bundles"),
        post("products", "/order-stock/units", ADMIN)
            .body(json!({"orders": [{"order_id": "$uuid", "version": 1, "lines": []}]})),
        post("products", "/order-stock/parcel-checks", ADMIN)
            .body(json!({"location_id": "$default_location", "parcels": [{"order_id": "$uuid", "lines": items}]})),
    ]
}

fn product_files() -> Vec<Rule> {
    let (part, first_part) = ("/file-uploads/{id}/parts/{number}", "/file-uploads/$file_upload/parts/0");
    vec![
        get("products", "/product-files", staff(CatalogueRead)).at("/product-files?ids=$product"),
        get("products", "/files-of-deleted-products", ADMIN),
        get("products", "/product-files/{id}", staff(CatalogueRead)).at("/product-files/$product_file"),
        delete("products", "/product-files/{id}", staff(CatalogueWrite))
            .at("/product-files/$product_file")
            .responds(200),
        post("products", "/file-uploads", staff(CatalogueWrite))
            .body(json!({"product_id": "$product", "name": "Book.pdf", "size_bytes": 4}))
            .responds(201),
        get("products", "/file-uploads/{id}", staff(CatalogueWrite)).at("/file-uploads/$file_upload"),
        put("products", part, staff(CatalogueWrite)).at(first_part).upload("application/octet-stream", b"book"),
        get("products", part, staff(CatalogueRead)).at(first_part),
    ]
}

fn imports() -> Vec<Rule> {
    let options = json!({"currency": "EUR", "encoding": "utf-8", "decimal_separator": "point", "reset_stock": false});
    vec![
        get("products", "/imports", staff(CatalogueRead)).at("/imports?limit=5"),
        post("products", "/imports", staff(CatalogueWrite))
            .body(json!({"file_name": "products.csv", "size_bytes": 20}))
            .responds(201),
        get("products", "/imports/{id}", staff(CatalogueRead)).at("/imports/$import"),
        put("products", "/imports/{id}/chunks/{number}", staff(CatalogueWrite))
            .at("/imports/$import/chunks/0")
            .upload("application/octet-stream", PRODUCT_FILE)
            .responds(204),
        post("products", "/imports/{id}/preview", staff(CatalogueWrite))
            .at("/imports/$import/preview")
            .body(options)
            .responds(202),
        post("products", "/imports/{id}/start", staff(CatalogueWrite)).at("/imports/$previewed/start").responds(202),
        post("products", "/imports/{id}/cancel", staff(CatalogueWrite)).at("/imports/$import/cancel"),
        // The URL is invalid, so that the shop requests nothing.
        post("products", "/shop-fetches", ADMIN)
            .body(json!({"source": "woocommerce", "records": "orders", "url": "none", "consumer_key": "ck", "consumer_secret": "cs"}))
            .responds(422),
        post("products", "/woocommerce-fetches", ADMIN)
            .body(json!({"kind": "orders", "url": "none", "consumer_key": "ck", "consumer_secret": "cs"}))
            .responds(422),
        get("products", "/imports/{id}/lines", staff(CatalogueRead))
            .at("/imports/$previewed/lines?kind=refused&limit=5"),
        get("products", "/exports/products", staff(CatalogueRead)).at("/exports/products?decimal_separator=comma"),
    ]
}

fn carts() -> Vec<Rule> {
    let checkout = json!({"payment_method": "pm_card_visa", "shipping_address": address()});
    let free = json!({"shipping": {"amount": "0.00", "currency": "EUR"}, "tax_percent": "0", "tax_included": true});
    vec![
        post("cart", "/cart", PUBLIC).responds(201),
        // An admin gets no cart, and another user gets their own. Neither sees the owner's.
        get("cart", "/cart", own_or(OrdersRead)).at("/cart?user_id=$user&$cart"),
        get("cart", "/carts", held_listed(OrdersRead)).at("/carts?ids=$cart"),
        get("cart", "/carts/active", listed(OrdersRead)).at("/carts/active?user_ids=$user"),
        post("cart", "/cart/items", CART_CHANGED)
            .body(json!({"cart_id": "$cart", "product_id": "$product", "quantity": 1}))
            .responds(201),
        patch("cart", "/cart/items/{id}", CART_CHANGED).at("/cart/items/$item").body(json!({"quantity": 3})),
        delete("cart", "/cart/items/{id}", CART_CHANGED).at("/cart/items/$item").responds(200),
        get("cart", "/cart/{id}", held_or(OrdersRead)).at("/cart/$cart"),
        delete("cart", "/cart/{id}", CART_CHANGED).at("/cart/$cart"),
        delete("cart", "/cart/{id}/items", CART_CHANGED).at("/cart/$cart/items").responds(200),
        post("cart", "/cart/{id}/adopt", OWN).at("/cart/$cart/adopt"),
        put("cart", "/cart/{id}/market", CART_CHANGED).at("/cart/$cart/market").body(json!({"country_code": "GB"})),
        get("cart", "/markets", PUBLIC),
        get("cart", "/markets/destinations", PUBLIC),
        get("cart", "/markets/included-tax", PUBLIC).at("/markets/included-tax?currency=EUR"),
        post("cart", "/cart/{id}/checkout", OWN).at("/cart/$cart/checkout").body(checkout),
        get("cart", "/cart/{id}/charges", held_or(OrdersRead)).at("/cart/$cart/charges?country_code=GB"),
        get("cart", "/carts/charges", held_listed(OrdersRead)).at("/carts/charges?country_code=GB&ids=$cart"),
        get("cart", "/carts/prices", held_listed(OrdersRead)).at("/carts/prices?ids=$cart"),
        get("cart", "/carts/shipping-options", held_listed(OrdersRead))
            .at("/carts/shipping-options?country_code=GB&ids=$cart"),
        get("cart", "/shipping-methods", PUBLIC),
        post("cart", "/shipping-methods", staff(SettingsWrite))
            .body(json!({"country_code": "$zone", "name": "Express", "price": {"amount": "9.00", "currency": "CHF"}}))
            .responds(201),
        patch("cart", "/shipping-methods/{id}", staff(SettingsWrite))
            .at("/shipping-methods/$shipping_method")
            .body(json!({"name": "Courier"})),
        delete("cart", "/shipping-methods/{id}", staff(SettingsWrite)).at("/shipping-methods/$shipping_method"),
        get("cart", "/shop", staff(SettingsRead)),
        patch("cart", "/shop", staff(SettingsWrite))
            .body(json!({"seller": {"city": "Leeds"}, "home": {"headline": "Welcome"}})),
        post("cart", "/fonts", staff(SettingsWrite)).body(json!({"content_base64": FONT})),
        get("cart", "/fonts/{file}", PUBLIC).at("/fonts/$font"),
        get("cart", "/destinations", PUBLIC),
        // The same as the default: free and untaxed shipping everywhere.
        put("cart", "/destinations/{country_code}", staff(SettingsWrite)).at("/destinations/*").body(free),
        // There is no zone for Antarctica.
        delete("cart", "/destinations/{country_code}", staff(SettingsWrite).absent())
            .at("/destinations/AQ?currency=EUR"),
        put("cart", "/zones", staff(SettingsWrite)).body(json!({"country_codes": ["NO", "SJ"],
            "rate": {"shipping": {"amount": "9", "currency": "NOK"}, "tax_percent": "25", "tax_included": true}})),
        delete("cart", "/zones/{id}", staff(SettingsWrite).absent()).at("/zones/00000000-0000-7000-8000-000000000001"),
        put("cart", "/cart/{id}/vat-id", CART_CHANGED).at("/cart/$cart/vat-id").body(json!({"vat_id": ""})),
    ]
}

fn taxes() -> Vec<Rule> {
    let rate = json!({"country_code": "IS", "tax_class": "$unique", "percent": "11"});
    let comparison = json!({"from": {"country_code": "DE"}, "to": {"country_code": "AT"}, "tax_classes": ["standard"],
                            "currency": "EUR"});
    vec![
        get("cart", "/tax-rates", staff(SettingsRead)).at("/tax-rates?country_code=IS&limit=5"),
        post("cart", "/tax-rates", staff(SettingsWrite)).body(rate),
        delete("cart", "/demo-samples", ADMIN),
        delete("cart", "/tax-rates/{id}", staff(SettingsWrite)).at("/tax-rates/$tax_rate"),
        post("cart", "/tax-rate-imports", staff(SettingsWrite)).upload("text/csv", b"IS,,,,11,VSK,1,0,1,books"),
        get("cart", "/tax-classes", staff(SettingsRead).or(CatalogueRead).or(OrdersWrite)),
        post("cart", "/price-trials", staff(SettingsRead)).body(json!({"orders": []})),
        post("cart", "/tax-comparisons", SIGNED_IN).body(comparison),
    ]
}

fn discounts() -> Vec<Rule> {
    let discount = json!({"target": "order", "percent": "10", "code": "$unique", "name": "Sale", "usage_limit": 5});
    vec![
        get("cart", "/discounts", staff(DiscountsRead)).at("/discounts?limit=5&search=$discount_code"),
        post("cart", "/discounts", staff(DiscountsWrite)).body(discount).responds(201),
        get("cart", "/discounts/{id}", staff(DiscountsRead)).at("/discounts/$discount"),
        patch("cart", "/discounts/{id}", staff(DiscountsWrite))
            .at("/discounts/$discount")
            .body(json!({"name": "Sale", "priority": 1})),
        get("cart", "/discounts/{id}/codes", staff(DiscountsRead)).at("/discounts/$discount/codes?limit=5"),
        post("cart", "/discounts/{id}/codes", staff(DiscountsWrite))
            .at("/discounts/$discount/codes")
            .body(json!({"count": 2, "prefix": "VIP-"}))
            .responds(201),
        post("cart", "/cart/{id}/discount-codes", CART_CHANGED)
            .at("/cart/$cart/discount-codes")
            .body(json!({"code": "$discount_code"})),
        delete("cart", "/cart/{id}/discount-codes", CART_CHANGED)
            .at("/cart/$cart/discount-codes?code=$discount_code")
            .responds(200),
    ]
}

fn metadata() -> Vec<Rule> {
    let change = json!({"metadata": [{"key": "note", "value": "Happy birthday"}]});
    vec![
        post("cart", "/carts", PUBLIC).body(change.clone()).responds(201),
        patch("cart", "/cart/{id}/metadata", held_or(OrdersWrite)).at("/cart/$cart/metadata").body(change.clone()),
        post("cart", "/purchase-rules/refresh", staff(CatalogueWrite))
            .body(json!({"product_ids": ["$product"]}))
            .responds(204),
        get("cart", "/carts/private-metadata", staff(OrdersRead)).at("/carts/private-metadata?ids=$cart"),
        patch("orders", "/orders/{id}/metadata", staff(OrdersWrite)).at("/orders/$order/metadata").body(change.clone()),
        get("orders", "/order-private-metadata", staff(OrdersRead)).at("/order-private-metadata?ids=$order"),
        patch("orders", "/customers/{id}/metadata", staff(CustomersWrite))
            .at("/customers/$customer/metadata")
            .body(change.clone())
            .responds(204),
        get("users", "/users/metadata", listed(CustomersRead)).at("/users/metadata?ids=$user"),
        patch("users", "/profile/{id}/metadata", own_or(CustomersWrite)).at("/profile/$user/metadata").body(change),
    ]
}

fn storefront() -> Vec<Rule> {
    let link = json!({"title": "Tea", "url": "/products"});
    let sections = json!({"sections": [{"kind": "hero", "heading": "Tea", "link": link}]});
    let visits = json!({"source": {"name": "example.com", "medium": "", "campaign": ""}, "visits": 1, "order_ids": []});
    let counts = json!({"sources": [visits], "missing_paths": [{"path": "/old", "requests": 1}]});
    vec![
        get("cart", "/menus/{handle}", PUBLIC).at("/menus/main"),
        put("cart", "/menus/{handle}", staff(SettingsWrite)).at("/menus/main").body(json!({"items": [{"link": link}]})),
        get("cart", "/content-translations", staff(SettingsRead)).at("/content-translations?language=fr&kind=page"),
get("cart", "/content-translations/languages", PUBLIC),
get("cart", "/shop-texts", PUBLIC),
patch("cart", "/content-translations", staff(SettingsWrite)).body(json!({"language": "fr", "changes": [
            {"id": "page:$page", "key": "name", "text": "$unique"}, {"id": "page:$page", "key": "description", "text": "Doux"}]})),
get("cart", "/sections", PUBLIC),
        get("cart", "/layout", staff(SettingsRead)),
        put("cart", "/layout", staff(SettingsWrite)).body(sections.clone()),
        post("cart", "/section-previews", staff(SettingsRead)).body(sections),
        post("analytics", "/visits", ADMIN).body(counts).responds(204),
        get("analytics", "/visits", staff(ReportsRead)).at("/visits?from=2026-01-01&to=2026-01-31&limit=5"),
        get("analytics", "/missing-paths", staff(CatalogueRead)),
        // This shop sends no email.
        post("orders", "/contact-messages", PUBLIC)
            .body(json!({"name": "Ada", "email": "$email", "message": "Hello"}))
            .responds(409),
        post("orders", "/newsletter/sign-ups", PUBLIC).body(json!({"email": "$email"})).responds(409),
post("orders", "/reminders/checkouts", PUBLIC).body(json!({"cart_id": "$cart", "email": "$email"})).responds(409),
post("orders", "/reminders/stock-requests", PUBLIC).body(json!({"product_id": "$product", "email": "$email"})).responds(409),
post("orders", "/reminders/recoveries", ABSENT).body(json!({"token": "$unique"})),
post("orders", "/reminders/stock-confirmations", ABSENT).body(json!({"token": "$unique"})),
post("orders", "/reminders/unsubscriptions", ABSENT).body(json!({"token": "$unique"})),
get("orders", "/abandoned-checkouts", staff(OrdersRead)).at("/abandoned-checkouts?limit=5"),
get("orders", "/abandoned-checkouts/summary", staff(OrdersRead)),
        post("orders", "/newsletter/confirmations", ABSENT).body(json!({"token": "$unique"})),
    ]
}

fn pages() -> Vec<Rule> {
    let page = json!({"title": "About us", "kind": "other", "markdown": "Tea.", "published": true,
                      "expected_version": "$page_version"});
    let withdrawal = json!({"name": "Ada", "order_number": "P-100001", "email": "$email"});
    vec![
        get("cart", "/posts", PUBLIC),
        post("cart", "/posts", staff(SettingsWrite)).body(json!({"blog": "news", "slug": "$post", "title": "Tea",
            "markdown": "Tea.", "published": true, "expected_revision": 1})),
        delete("cart", "/posts/{id}", staff(SettingsWrite)).at("/posts/$post"),
        post("users", "/setup/email-previews", staff(SettingsWrite))
            .body(json!({"wording": {"template": "invoice", "language": "en", "subject": "", "opening": ""}})),
        get("cart", "/pages", PUBLIC),
        get("cart", "/pages/{slug}", PUBLIC).at("/pages/$page"),
        put("cart", "/pages/{slug}", staff(SettingsWrite)).at("/pages/$page").body(page),
        delete("cart", "/pages/{slug}", staff(SettingsWrite)).at("/pages/$page"),
        get("cart", "/terms/{version}", PUBLIC).at("/terms/$terms"),
        post("cart", "/page-previews", staff(SettingsRead)).body(json!({"markdown": "Tea."})),
        // This shop does not offer the form.
        post("orders", "/withdrawals", PUBLIC).body(withdrawal).responds(409),
        get("orders", "/withdrawals", staff(OrdersRead)).at("/withdrawals?status=open&limit=5"),
        get("orders", "/withdrawals/open-count", staff(OrdersRead)),
        get("orders", "/margin-report", staff(ReportsRead)).at("/margin-report?from=2020-01-01&to=2020-12-31"),
        get("orders", "/sales-breakdown", staff(ReportsRead))
            .at("/sales-breakdown?by=product&from=2026-01-01&to=2026-12-31"),
        get("orders", "/books/sales", staff(ReportsRead)).at("/books/sales?by=day&from=2026-01-01&to=2026-12-31"),
        get("orders", "/sales-summary", staff(ReportsRead)).at("/sales-summary?from=2026-01-01&to=2026-12-31"),
        get("orders", "/books/orders", staff(ReportsRead)).at("/books/orders?from=2026-01-01&to=2026-12-31"),
        get("orders", "/books/refunds", staff(ReportsRead)).at("/books/refunds?from=2026-01-01&to=2026-12-31"),
        get("orders", "/books/invoices", staff(ReportsRead)).at("/books/invoices?from=2026-01-01&to=2026-12-31"),
        get("orders", "/tax-report", staff(ReportsRead)).at("/tax-report?from=2026-01-01&to=2026-12-31"),
        get("orders", "/invoices", staff(OrdersRead)).at("/invoices?from=2026-01-01&search=P-100001&limit=5"),
        get("orders", "/order-invoices", listed(OrdersRead)).at("/order-invoices?ids=$invoiced"),
        get("orders", "/invoices/{id}/pdf", held_or(OrdersRead)).at("/invoices/$invoice/pdf"),
        get("orders", "/invoices/{id}/xml", held_or(OrdersRead)).at("/invoices/$invoice/xml"),
        post("orders", "/orders/{id}/invoice", staff(OrdersWrite)).at("/orders/$invoiced/invoice").responds(204),
        get("orders", "/reminders/own", SIGNED_IN),
        get("orders", "/withdrawals/own", SIGNED_IN),
        post("orders", "/withdrawals/{id}/complete", staff(OrdersWrite))
            .at("/withdrawals/$withdrawal/complete")
            .responds(204),
    ]
}

fn parcels() -> Vec<Rule> {
    let parcel = json!({"tracking": {"carrier": "DHL", "number": "1"}});
    let bulk = json!({"orders": [{"order_id": "$order", "tracking": parcel["tracking"]}]});
    vec![
        get("orders", "/fulfillments/by-orders", listed(OrdersRead)).at("/fulfillments/by-orders?ids=$shipped"),
        post("orders", "/orders/{id}/fulfillments", staff(OrdersWrite))
            .at("/orders/$order/fulfillments")
            .body(parcel.clone())
            .responds(201),
        patch("orders", "/fulfillments/{id}", staff(OrdersWrite)).at("/fulfillments/$fulfillment").body(parcel),
        post("orders", "/fulfillments/{id}/cancel", staff(OrdersWrite)).at("/fulfillments/$fulfillment/cancel"),
        post("orders", "/fulfillments/bulk", staff(OrdersWrite)).body(bulk),
        get("orders", "/label-app", staff(OrdersRead)),
        get("orders", "/labels/by-orders", staff(OrdersRead)).at("/labels/by-orders?ids=$order"),
        // The shop of these tests may call no app.
        post("orders", "/labels", staff(OrdersWrite))
            .body(json!({"orders": [{"order_id": "$order", "weight_grams": 500}]}))
            .responds(409),
        post("orders", "/labels/quotes", staff(OrdersWrite))
            .body(json!({"orders": [{"order_id": "$order"}]}))
            .responds(409),
        post("orders", "/labels/{id}/void", staff(OrdersWrite)).at("/labels/$label/void"),
        post("orders", "/labels/{id}/dismiss", staff(OrdersWrite)).at("/labels/$label/dismiss"),
        post("orders", "/labels/pdf", staff(OrdersRead)).body(json!({"ids": ["$label"]})),
        post("orders", "/labels/{id}/callback", PUBLIC).at("/labels/$uuid/callback").responds(204),
        get("orders", "/order-notes/by-orders", staff(OrdersRead)).at("/order-notes/by-orders?ids=$order"),
        get("orders", "/orders/by-ids", staff(OrdersRead)).at("/orders/by-ids?ids=$order"),
        get("orders", "/orders/changes", staff(OrdersRead)).at("/orders/changes?limit=5"),
        post("orders", "/orders/{id}/notes", staff(OrdersWrite))
            .at("/orders/$order/notes")
            .body(json!({"text": "Ring twice"}))
            .responds(201),
        delete("orders", "/order-notes/{id}", staff(OrdersWrite)).at("/order-notes/$order_note").responds(204),
    ]
}

fn orders() -> Vec<Rule> {
    let place = json!({"cart_id": "$cart", "payment_method": "pm_card_visa", "shipping_address": address(),
                       "note": "Ring twice", "newsletter_consent": true});
    let mut elsewhere = address();
    elsewhere["postal_code"] = json!("N1 9GW");
    vec![
        post("orders", "/orders", OWN).body(place).responds(202),
        get("orders", "/orders/by-users", listed(OrdersRead)).at("/orders/by-users?user_ids=$user&limit=5"),
        get("orders", "/orders", listed(OrdersRead)).at("/orders?user_id=$user&limit=5&$order"),
        get("orders", "/orders/{id}", own_or(OrdersRead)).at("/orders/$order"),
        patch("orders", "/orders/{id}", own_or(OrdersWrite))
            .at("/orders/$order")
            .body(json!({"shipping_address": elsewhere})),
        post("orders", "/orders/{id}/cancel", own_or(RefundsWrite))
            .at("/orders/$order/cancel")
            .body(json!({"reason": "expensive"})),
        post("orders", "/orders/{id}/ship", staff(OrdersWrite))
            .at("/orders/$order/ship")
            .body(json!({"tracking": {"carrier": "DHL", "number": "1"}})),
        post("orders", "/orders/{id}/deliver", staff(OrdersWrite)).at("/orders/$shipped/deliver"),
        post("orders", "/orders/{id}/downloads", held_or(OrdersRead)).at("/orders/$order/downloads").body(json!({})),
        post("orders", "/orders/{id}/reviewable-products", HELD)
            .at("/orders/$order/reviewable-products")
            .body(json!({})),
        post("orders", "/orders/{id}/reviews", HELD)
            .at("/orders/$reviewable/reviews")
            .body(json!({"product_id": "$bought", "rating": 4}))
            .responds(201),
        post("orders", "/orders/{id}/download-check", ABSENT)
            .at("/orders/$order/download-check")
            .body(json!({"file_id": "$uuid", "token": "$link"})),
        post("orders", "/orders/{id}/download-consent", HELD)
            .at("/orders/$reserved/download-consent")
            .body(json!({"consent": true}))
            .responds(204),
        post("orders", "/orders/{id}/view", PUBLIC).at("/orders/$order/view").body(json!({"token": "$link"})),
        get("orders", "/orders/{id}/timeline", own_or(OrdersRead)).at("/orders/$order/timeline"),
        get("orders", "/orders/awaiting-payment-count", staff(OrdersRead)),
        get("orders", "/orders/timelines", listed(OrdersRead)).at("/orders/timelines?ids=$order"),
        get("orders", "/orders/refunds", listed(OrdersRead)).at("/orders/refunds?ids=$refunded"),
        post("orders", "/orders/{id}/refund-preview", staff(RefundsRead))
            .at("/orders/$order/refund-preview")
            .body(json!({"items": [{"item_id": "$order_item", "quantity": 1}]})),
        post("orders", "/orders/{id}/refunds", staff(RefundsWrite))
            .at("/orders/$order/refunds")
            .body(json!({"items": [{"item_id": "$order_item", "quantity": 1}], "reason": "damaged"}))
            .responds(201),
        post("orders", "/orders/{id}/capture", staff(OrdersWrite)).at("/orders/$charged_hold/capture"),
        post("orders", "/orders/{id}/mark-as-test", staff(RefundsWrite)).at("/orders/$order/mark-as-test"),
        post("orders", "/orders/{id}/waive-balance", staff(RefundsWrite))
            .at("/orders/$owing/waive-balance")
            .body(json!({"reason": "too small"})),
        post("orders", "/orders/{id}/cancel-items", staff(RefundsWrite))
            .at("/orders/$order/cancel-items")
            .body(json!({"items": [{"item_id": "$order_item", "quantity": 1}], "reason": "sold out"})),
        get("orders", "/admin/sagas", staff(SystemRead)).at("/admin/sagas?status=CONFIRMED&limit=5"),
        get("orders", "/admin/sagas/{id}", staff(SystemRead)).at("/admin/sagas/$order"),
        post("orders", "/admin/sagas/{id}/retry", staff(SystemWrite)).at("/admin/sagas/$stuck/retry"),
    ]
}

fn returns() -> Vec<Rule> {
    let request =
        json!({"comment": "Dented.", "items": [{"item_id": "$returnable_item", "quantity": 1}], "reason": "DAMAGED"});
    let message = || json!({"message": "Sorry."});
    vec![
        // It asks for no login, because a link's token will do.
        post("orders", "/orders/{id}/returns", held_or(OrdersWrite))
            .at("/orders/$returnable/returns")
            .body(request)
            .responds(201),
        get("orders", "/returns", staff(OrdersRead)).at("/returns?status=REQUESTED&limit=5"),
        get("orders", "/returns/open-count", staff(OrdersRead)),
        get("orders", "/returns/by-orders", listed(OrdersRead)).at("/returns/by-orders?ids=$order"),
        post("orders", "/returns/{id}/approve", staff(OrdersWrite))
            .at("/returns/$requested_return/approve")
            .body(message()),
        post("orders", "/returns/{id}/decline", staff(OrdersWrite))
            .at("/returns/$requested_return/decline")
            .body(message()),
        post("orders", "/returns/{id}/receive", staff(OrdersWrite))
            .at("/returns/$approved_return/receive")
            .body(json!({"restock": true})),
        post("orders", "/returns/{id}/refund", staff(RefundsWrite))
            .at("/returns/$received_return/refund")
            .body(json!({"refund_shipping": false})),
        post("orders", "/returns/{id}/close", staff(OrdersWrite)).at("/returns/$approved_return/close").body(message()),
    ]
}

fn payments() -> Vec<Rule> {
    let refund = json!({"amount": {"amount": "1.00", "currency": "EUR"}, "reason": "a scratch"});
    vec![
        get("payments", "/payments", listed(OrdersRead)).at("/payments?order_id=$order"),
        get("payments", "/payments/{id}", own_or(OrdersRead)).at("/payments/$payment"),
        get("payments", "/payments/by-orders", listed(OrdersRead)).at("/payments/by-orders?ids=$order"),
        post("payments", "/payments/{id}/refunds", staff(RefundsWrite))
            .at("/payments/$payment/refunds")
            .body(refund)
            .responds(201),
        post("payments", "/payments/{id}/refunds/{refund_id}/take-back", staff(RefundsWrite))
            .at("/payments/$payment/refunds/$booked/take-back")
            .body(json!({"reason": "the transfer was never made"})),
        post("payments", "/payments/{id}/refunds/{refund_id}/resolve", staff(RefundsWrite))
            .at("/payments/$payment/refunds/$stalled/resolve")
            .body(json!({"resolution": "abandon", "reason": "not at Stripe"})),
        get("payments", "/payment-provider", PUBLIC),
        get("payments", "/payment-provider/minimum-charges", PUBLIC),
        post("payments", "/order-payments/{order_id}/capture", staff(OrdersWrite)).at("/order-payments/$charged_hold/capture").body(json!({})),
        post("payments", "/order-payments/{order_id}/mark-as-test", staff(RefundsWrite))
            .at("/order-payments/$transfer/mark-as-test"),
        // This shop has no Stripe key.
        get("payments", "/payment-provider/connection", staff(SettingsWrite).absent()),
        post("payments", "/order-payments/{order_id}/check", own_or(OrdersWrite)).at("/order-payments/$order/check"),
        post("payments", "/order-payments/{order_id}/close-page", own_or(RefundsWrite))
            .at("/order-payments/$order/close-page")
            .responds(204),
        post("payments", "/order-payments/{order_id}/mark-paid", staff(OrdersWrite))
            .at("/order-payments/$transfer/mark-paid")
            .body(json!({"note": "statement 14"})),
        post("payments", "/payment-erasures", ADMIN)
            .body(json!({"orders": [{"id": "$order", "on_request": false}]}))
            .responds(204),
        // The order is paid in full.
        post("payments", "/order-payments/{order_id}/pay-balance", own_or(OrdersWrite))
            .at("/order-payments/$order/pay-balance")
            .body(json!({"payment_method": "hosted"}))
            .responds(409),
        post("payments", "/app-payments/{id}/callback", PUBLIC).at("/app-payments/$order/callback").responds(204),
        // This shop has no PayPal account.
        get("payments", "/payment-provider/paypal/connection", staff(SettingsWrite).absent()),
        post("payments", "/webhooks/paypal", ABSENT).upload("application/json", b"{}"),
get("payments", "/payments-to-review", staff(OrdersRead)),
put("payments", "/order-payments/{order_id}/delivery", ADMIN).at("/order-payments/$order/delivery").body(json!({
                "address": {"full_name": "Ada", "line1": "Weg 1", "city": "Berlin", "postal_code": "10115", "country_code": "DE"},
                "parcels": [{"carrier": "DHL", "number": "1"}],
            })).responds(204),
        put("payments", "/unshipped-orders", ADMIN).body(json!({"order_ids": ["$order"]})).responds(204),
        get("payments", "/refunds-due", staff(RefundsRead)),
        get("payments", "/disputed-orders", staff(OrdersRead)),
        // Nobody can guess a page's token.
        get("payments", "/test-payments/{token}", ABSENT).at("/test-payments/$unique"),
        post("payments", "/test-payments/{token}", ABSENT).at("/test-payments/$unique"),
        // It needs Stripe's signature of the raw body, and this shop has no Stripe key.
        post("payments", "/webhooks/stripe", ABSENT).upload("application/json", b"{}"),
    ]
}

fn gift_cards() -> Vec<Rule> {
    let new = json!({"amount": {"amount": "25.00", "currency": "EUR"}, "note": "Raffle"});
    vec![
        post("payments", "/gift-cards", staff(RefundsWrite)).body(new).responds(201),
        get("payments", "/gift-cards", staff(RefundsRead)).at("/gift-cards?search=raffle&limit=5"),
        get("payments", "/gift-cards/{id}", staff(RefundsRead)).at("/gift-cards/$gift_card"),
        patch("payments", "/gift-cards/{id}", staff(RefundsWrite))
            .at("/gift-cards/$gift_card")
            .body(json!({"note": "Lost"})),
        post("payments", "/gift-cards/{id}/code", ADMIN).at("/gift-cards/$gift_card/code"),
        get("payments", "/gift-cards/by-orders", listed(OrdersRead)).at("/gift-cards/by-orders?ids=$credited"),
        post("payments", "/order-payments/{order_id}/block-gift-cards", ADMIN)
            .at("/order-payments/$order/block-gift-cards")
            .responds(204),
        post("payments", "/imported-gift-cards", ADMIN).body(json!({
            "batch": {"import_id": "$user", "source": "shopify", "dry_run": true},
            "records": [{"source_id": "1", "last_characters": "AB12", "balance": imported::euros("5.00"), "disabled": false, "expired": false}],
        })),
        get("payments", "/imported-gift-cards/unsent", staff(RefundsRead)),
        post("payments", "/imported-gift-cards/sent", ADMIN).body(json!({"ids": ["$gift_card"]})).responds(204),
        get("payments", "/gift-cards/status", PUBLIC),
        get("payments", "/gift-cards/report", staff(ReportsRead).or(RefundsRead))
            .at("/gift-cards/report?from=2026-01-01&to=2026-12-31"),
        post("payments", "/gift-cards/check", PUBLIC).body(json!({"code": "$gift_card_code"})),
        post("payments", "/gift-cards/resolve", SIGNED_IN).body(json!({"gift_card_codes": ["$gift_card_code"]})),
        post("orders", "/orders/{id}/gift-card-code", HELD)
            .at("/orders/$credited/gift-card-code")
            .body(json!({"gift_card_id": "$store_credit"})),
        // This shop sends no email.
        post("orders", "/gift-card-emails", staff(RefundsWrite)).responds(409),
        post("orders", "/gift-card-emails/{id}", staff(RefundsWrite))
            .at("/gift-card-emails/$gift_card")
            .body(json!({"email": "$email"}))
            .responds(409),
    ]
}

fn edits() -> Vec<Rule> {
    let edit = json!({"remove": [{"item_id": "$order_item", "quantity": 1}], "notify_customer": false});
    let lines = json!([{"product_id": "$product", "quantity": 1, "ordered_before": 0}]);
    vec![
        get("orders", "/orders/edits", listed(OrdersRead)).at("/orders/edits?ids=$edited"),
        post("orders", "/orders/{id}/edit-preview", staff(OrdersWrite).and(RefundsWrite))
            .at("/orders/$order/edit-preview")
            .body(edit.clone()),
        post("orders", "/orders/{id}/edits", staff(OrdersWrite).and(RefundsWrite))
            .at("/orders/$order/edits")
            .body(edit)
            .responds(201),
        post("products", "/order-stock/take", ADMIN)
            .body(json!({"order_id": "$order", "edit_id": "$uuid", "lines": lines}))
            .responds(204),
        post("products", "/order-stock/give-back", ADMIN)
            .body(json!({"order_id": "$order", "edit_id": "$uuid"}))
            .responds(204),
    ]
}

fn apps() -> Vec<Rule> {
    vec![
        get("payments", "/apps", ADMIN),
        post("payments", "/apps", ADMIN).body(new_app()).responds(201),
        patch("payments", "/apps/{id}", ADMIN).at("/apps/$app").body(new_app()),
        delete("payments", "/apps/{id}", ADMIN).at("/apps/$app"),
        post("payments", "/apps/{id}/rotate-secret", ADMIN).at("/apps/$app/rotate-secret"),
        get("payments", "/apps/{id}/activity", ADMIN).at("/apps/$app/activity"),
        post("payments", "/apps/{id}/calls", ADMIN.absent())
            .at("/apps/$uuid/calls")
            .body(json!({"type": "label.void", "data": "{}"})),
        get("payments", "/panel-apps", SIGNED_IN),
        // The sample app has no panels. The tests of payments check their permissions.
        post("payments", "/apps/{id}/panel", OWN_ABSENT)
            .at("/apps/$uuid/panel")
            .body(json!({"json": "{}", "signature": "forged"})),
        post("payments", "/apps/{id}/actions", staff(OrdersRead).or(CatalogueRead).or(CustomersRead).absent())
            .at("/apps/$uuid/actions")
            .body(json!({"subject": {"json": "{}", "signature": "forged"}, "action_id": "bonus", "key": "1"})),
        // Only the payments service can encrypt an app.
        put("cart", "/app-replicas/{id}", ADMIN.absent()).at("/app-replicas/$app").body(json!({"sealed": "forged"})),
        get("cart", "/app-replicas/{id}/activity", ADMIN).at("/app-replicas/$app/activity"),
    ]
}

fn webhooks() -> Vec<Rule> {
    let new = json!({"url": WEBHOOK_URL, "events": ["product.deleted"], "description": "Warehouse", "enabled": false});
    let manager = staff(SystemWrite).and(CatalogueRead);
    vec![
        get("analytics", "/webhook-event-types", staff(SystemRead)),
        get("analytics", "/webhooks", staff(SystemRead)),
        post("analytics", "/webhooks", manager).body(new.clone()).responds(201),
        get("analytics", "/webhooks/{id}", staff(SystemRead)).at("/webhooks/$webhook"),
        patch("analytics", "/webhooks/{id}", manager).at("/webhooks/$webhook").body(new),
        delete("analytics", "/webhooks/{id}", manager).at("/webhooks/$webhook"),
        post("analytics", "/webhooks/{id}/rotate-secret", manager).at("/webhooks/$webhook/rotate-secret"),
        post("analytics", "/webhooks/{id}/test", manager).at("/webhooks/$webhook/test").responds(202),
        get("analytics", "/webhooks/{id}/deliveries", staff(SystemRead))
            .at("/webhooks/$webhook/deliveries?status=PENDING&limit=5"),
        post("analytics", "/webhook-secrets/encrypt", ADMIN).responds(204),
        post("analytics", "/webhooks/{id}/replay-failed", manager).at("/webhooks/$webhook/replay-failed").responds(202),
        get("analytics", "/webhook-deliveries/{id}", staff(SystemRead)).at("/webhook-deliveries/$webhook_delivery"),
        post("analytics", "/webhook-deliveries/{id}/replay", manager)
            .at("/webhook-deliveries/$webhook_delivery/replay")
            .responds(202),
    ]
}

fn analytics() -> Vec<Rule> {
    vec![
        get("analytics", "/reports", staff(ReportsRead)),
        post("analytics", "/admin/reports/rebuild", staff(SystemWrite)).responds(202),
        get("analytics", "/admin/reports/rebuild", staff(SystemRead)),
        // No rebuild is running.
        delete("analytics", "/admin/reports/rebuild", staff(SystemWrite)).responds(409),
        get("analytics", "/reports/{name}", staff(ReportsRead))
            .at("/reports/sales_per_day?from=2026-01-01&to=2026-01-31&limit=5"),
    ]
}

/// Under `/admin` of every service.
fn operators() -> Vec<Rule> {
    let replay = json!({"ids": ["$dead_letter"], "queue": "$queue"});
    let discard = json!({"ids": ["$dead_letter"], "queue": "$queue", "reason": "made by a test"});
    let everything = json!({"all": true, "reason": "there is none"});
    vec![
        // The users service consumes no events, so it has no dead letters.
        get("users", "/admin/dlq/{queue}/{id}", staff(SystemRead)).at("/admin/dlq/none/$uuid").responds(404),
        get("users", "/admin/dlq", staff(SystemRead)),
        post("users", "/admin/dlq/replay", staff(SystemWrite)).body(json!({"all": true})),
        post("users", "/admin/dlq/discard", staff(SystemWrite)).body(everything),
        get("*", "/admin/outbox", staff(SystemRead)).at("/admin/outbox?status=failed&about=$event&limit=5"),
        get("*", "/admin/outbox/{event_id}", staff(SystemRead)).at("/admin/outbox/$event"),
        post("*", "/admin/outbox/{event_id}/retry", staff(SystemWrite)).at("/admin/outbox/$event/retry"),
        post("*", "/admin/outbox/{event_id}/discard", staff(SystemWrite))
            .at("/admin/outbox/$event/discard")
            .body(json!({"reason": "made by a test"})),
        get("*", "/admin/dlq", staff(SystemRead)).at("/admin/dlq?queue=$queue&about=x&limit=5"),
        get("*", "/admin/dlq/{queue}/{id}", staff(SystemRead)).at("/admin/dlq/$queue/$dead_letter"),
        post("*", "/admin/dlq/replay", staff(SystemWrite)).body(replay),
        post("*", "/admin/dlq/discard", staff(SystemWrite)).body(discard),
        get("*", "/admin/events", staff(SystemRead)).at("/admin/events?event_id=$uuid&limit=5"),
        get("*", "/admin/deliveries", staff(SystemRead)).at("/admin/deliveries?event_ids=$uuid"),
        get("*", "/admin/queues", staff(SystemRead)),
        get("*", "/admin/problems", staff(SystemRead)),
        post("users", "/admin/problem-reports", ADMIN).body(json!({"problems": [], "complete": false})).responds(204),
        get("*", "/admin/audit", staff(SystemRead)).at("/admin/audit?about=$uuid&limit=5"),
    ]
}

fn daily_work() -> Vec<Rule> {
    let price = json!({"amount": "3.00", "currency": "EUR"});
    let terms = json!({"items": [{"product_id": "$product", "quantity": 1, "unit_price": price}], "shipping_address": address()});
    let draft = json!({"email": "$email", "terms": terms});
    let customer = json!({"email": "$unique@example.com", "name": "Ines", "note": "Ring twice", "tags": ["trade"]});
    vec![
        get("users", "/users/changes", staff(CustomersRead)).at("/users/changes?limit=5"),
        // This shop sends no email.
        post("users", "/email/verification", SIGNED_IN).body(json!({})).responds(409),
        post("users", "/email/verify", SIGNED_IN).body(json!({"token": "$uuid"})).responds(422),
        post("orders", "/orders/{id}/emails", staff(OrdersWrite))
            .at("/orders/$order/emails")
            .body(json!({"email_id": "$uuid"}))
            .responds(409),
        get("orders", "/orders/of-guests", SIGNED_IN),
        get("orders", "/own-customer-record", SIGNED_IN),
        get("users", "/users/closed-on-request", staff(CustomersRead)).at("/users/closed-on-request?ids=$user"),
        post("orders", "/imported-customers", ADMIN).body(imported::batch(
            "$uuid",
            "shopify",
            &json!([{"name": "$unique"}]),
        )),
        post("orders", "/imported-orders", ADMIN).body(imported::batch(
            "$uuid",
            "shopify",
            &json!([imported::order(2, json!({"email": null}))]),
        )),
        post("orders", "/imported-customers/emails", ADMIN).body(json!({"source": "woocommerce", "ids": [1]})),
        get("orders", "/imported-orders", staff(OrdersRead)),
        get("orders", "/imported-orders/{id}", staff(OrdersRead)).at("/imported-orders/$imported_order"),
        get("orders", "/imported-orders/own", SIGNED_IN),
        get("orders", "/imported-orders/report", staff(ReportsRead)),
        get("orders", "/orders/summaries", listed(OrdersRead)).at("/orders/summaries?ids=$order"),
        get("orders", "/orders/{id}/history", staff(OrdersRead)).at("/orders/$order/history"),
        post("orders", "/order-tags", staff(OrdersWrite))
            .body(json!({"order_ids": ["$order"], "add": ["gift"]}))
            .responds(204),
        post("orders", "/tracking-file-previews", staff(OrdersWrite)).upload("text/csv", b"P-100001,1Z9,UPS"),
        get("orders", "/customers", staff(CustomersRead)),
        get("orders", "/customer-records", staff(CustomersRead)).at("/customer-records?ids=$customer"),
        post("orders", "/customer-tags", staff(CustomersWrite))
            .body(json!({"customer_ids": ["$customer"], "add": ["trade"]}))
            .responds(204),
        get("orders", "/customers/events", staff(CustomersRead)),
        post("orders", "/customers", staff(CustomersWrite)).body(customer).responds(201),
        get("orders", "/customers/{id}", staff(CustomersRead)).at("/customers/$customer"),
        patch("orders", "/customers/{id}", staff(CustomersWrite))
            .at("/customers/$customer")
            .body(json!({"phone": "030 1"})),
        delete("orders", "/customers/{id}", staff(CustomersWrite)).at("/customers/$customer"),
        get("orders", "/customers/{id}/data", staff(CustomersRead).and(OrdersRead)).at("/customers/$customer/data"),
        get("orders", "/customers/{id}/erasure-delays", staff(CustomersRead).and(OrdersRead))
            .at("/customers/$customer/erasure-delays"),
        get("orders", "/own-erasure-delays", SIGNED_IN),
        get("orders", "/retention", staff(SettingsWrite)),
        get("cart", "/active-apps", ADMIN),
        post("cart", "/customer-tags", ADMIN).body(json!({"after": 999_999, "until": 999_999, "is_last": false,
            "customers": [{"id": "$uuid", "keys": ["ines@example.com"], "tags": ["trade"]}]})),
        post("cart", "/order-checks", ADMIN)
            .body(json!({"order": {"user_id": "$user", "lines": [], "shipping_address": {"country_code": "GB"},
                "shipping": {"price": price}, "tax_included": true, "total": price}, "source": "edit"}))
            .responds(204),
        post("cart", "/edit-prices", ADMIN)
            .body(json!({"context": {}, "variants": [{"product_id": "$product", "ordered": 1, "quantity": 2}]})),
        post("cart", "/edit-discounts", ADMIN).body({
            let order = json!({"user_id": "$user", "lines": [], "shipping_address": {"country_code": "GB"},
                "shipping": {"price": price}, "tax_included": true, "total": price});
            let quoted = json!({"order": order, "priced_by_staff": []});
            json!({"context": {}, "before": quoted, "after": quoted, "discounts": []})
        }),
        post("cart", "/edit-shipping", ADMIN).body({
            let order = json!({"user_id": "$user", "lines": [], "shipping_address": {"country_code": "GB"},
                "shipping": {"price": price}, "tax_included": true, "total": price});
            json!({"context": {}, "before": order, "after": order, "discount_ids": [], "shipping_discount_ids": []})
        }),
        post("cart", "/draft-prices", staff(OrdersWrite)).body(draft.clone()),
        post("cart", "/redemptions", ADMIN)
            .body(json!({"order_id": "$uuid", "user_id": "$user", "total": price, "discounts": []}))
            .responds(204),
        post("orders", "/draft-order-previews", staff(OrdersWrite)).body(draft.clone()),
        post("cart", "/order-prices", staff(OrdersWrite)).body(terms),
        get("orders", "/draft-order-events", staff(OrdersWrite)),
        get("orders", "/draft-orders", staff(OrdersWrite)),
        post("orders", "/draft-orders", staff(OrdersWrite)).body(draft.clone()).responds(201),
        get("orders", "/draft-orders/{id}", staff(OrdersWrite)).at("/draft-orders/$draft"),
        put("orders", "/draft-orders/{id}", staff(OrdersWrite)).at("/draft-orders/$draft").body(draft),
        delete("orders", "/draft-orders/{id}", staff(OrdersWrite)).at("/draft-orders/$draft"),
        post("orders", "/draft-orders/{id}/complete", staff(OrdersWrite))
            .at("/draft-orders/$draft/complete")
            .body(json!({"payment_method": "paid"}))
            .responds(202),
    ]
}

/// This shop has `CONSOLE_CONNECTIONS=off`, so no request can make it call a provider or mail server.
fn connections() -> Vec<Rule> {
    let bucket =
        json!({"url": "shop", "endpoint": "http://localhost", "access_key_id": "id", "secret_access_key": "key"});
    vec![
        get("users", "/connections/backups", ADMIN),
        put("users", "/connections/backups", ADMIN).body(json!({"password": PASSWORD, "bucket": bucket})).responds(409),
        post("users", "/connections/backups/key", ADMIN)
            .body(json!({"password": PASSWORD, "bucket": bucket}))
            .responds(409),
        post("users", "/connections/backups/test", ADMIN).responds(409),
        post("users", "/connections/backups/disconnect", ADMIN).body(json!({"password": PASSWORD})).responds(409),
        get("users", "/connections/login", ADMIN),
        put("users", "/connections/login", ADMIN)
            .body(json!({"password": PASSWORD, "name": "Acme", "issuer": "http://localhost", "client_id": "id",
                "client_secret": "secret", "shop_url": "https://example.com"}))
            .responds(409),
        post("users", "/connections/login/disconnect", ADMIN).body(json!({"password": PASSWORD})).responds(409),
        get("users", "/provider-login", PUBLIC),
        post("users", "/provider-login/begin", PUBLIC).body(json!({})).responds(409),
        post("users", "/provider-login/complete", PUBLIC)
            .body(json!({"attempt": "a", "state": "b", "code": "c"}))
            .responds(409),
        get("users", "/password/status", SIGNED_IN),
        get("users", "/connections/email", ADMIN),
        get("payments", "/connections", ADMIN),
        post("users", "/connections/confirm", ADMIN).body(json!({"password": PASSWORD})).responds(409),
        put("users", "/connections/email", ADMIN)
            .body(json!({"password": PASSWORD, "host": "localhost", "security": "none", "sender": "shop@example.com",
                "shop_url": "https://example.com"}))
            .responds(409),
        post("users", "/connections/email/disconnect", ADMIN).body(json!({"password": PASSWORD})).responds(409),
        put("payments", "/connections/stripe", ADMIN).body(json!({"password": PASSWORD})).responds(409),
        put("payments", "/connections/paypal", ADMIN).body(json!({"password": PASSWORD})).responds(409),
        post("payments", "/connections/disconnect", ADMIN)
            .body(json!({"password": PASSWORD, "provider": "stripe"}))
            .responds(409),
    ]
}
