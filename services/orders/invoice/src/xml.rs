//! Factur-X XML: a Cross Industry Invoice in the profile EN 16931. The schema fixes the order of all elements.

use chrono::NaiveDate;
use domain::{AppliedRate, Currency, Money, ReverseCharge, TaxCategory, TaxLine};
use rust_decimal::{Decimal, RoundingStrategy};

use crate::wording::{clean, escape};
use crate::{Invoice, Kind, Line, Party, PaymentMeans, Shipping, Totals};

const START: &str = r#"<?xml version="1.0" encoding="UTF-8"?>
<rsm:CrossIndustryInvoice xmlns:rsm="urn:un:unece:uncefact:data:standard:CrossIndustryInvoice:100" xmlns:ram="urn:un:unece:uncefact:data:standard:ReusableAggregateBusinessInformationEntity:100" xmlns:qdt="urn:un:unece:uncefact:data:standard:QualifiedDataType:100" xmlns:udt="urn:un:unece:uncefact:data:standard:UnqualifiedDataType:100">
"#;

/// Returns the Factur-X XML, or `None` if EN 16931 cannot express the document. That is the case if:
///
/// - the currency has three decimal places, or is no longer in use;
/// - the seller has no tax number, or the seller or buyer has no name or country;
/// - it has an export (category G) or reverse charge, and the seller's tax number is not a VAT id;
/// - it has goods under reverse charge (category K), but no shipping address;
/// - the tax of a rate is a whole currency unit away from net x rate, which rounding can cause in a credit note in yen.
pub fn xml(invoice: &Invoice) -> Option<String> {
    let totals = invoice.totals().ok().filter(|totals| is_expressible(invoice, totals))?;
    // EN 16931 requires a line, so a document for shipping alone has its shipping as lines.
    let as_line = |part: &Shipping| Line {
        name: invoice.shipping_name().to_owned(),
        sku: None,
        details: Vec::new(),
        quantity: 1,
        gross: part.gross,
        tax: part.tax,
        discount: Money::zero(invoice.currency),
        rate: part.rate.clone(),
        gift_card: false,
    };
    let shipping_lines: Vec<Line> = invoice.shipping.iter().map(as_line).collect();
    let (lines, charges) =
        if invoice.lines.is_empty() { (&shipping_lines, &[][..]) } else { (&invoice.lines, &invoice.shipping[..]) };

    let mut xml = Writer { text: START.to_owned(), depth: 1 };
    xml.value("rsm:ExchangedDocumentContext/GuidelineSpecifiedDocumentContextParameter/ID", "urn:cen.eu:en16931:2017");
    xml.group("rsm:ExchangedDocument", |xml| header(xml, invoice, &totals));
    xml.group("rsm:SupplyChainTradeTransaction", |xml| {
        for (line, position) in lines.iter().zip(1..) {
            xml.group("IncludedSupplyChainTradeLineItem", |xml| line_item(xml, invoice, line, position));
        }
        xml.group("ApplicableHeaderTradeAgreement", |xml| {
            xml.value("BuyerReference", invoice.buyer_reference.as_ref().map_or("", |it| &it.value));
            xml.group("SellerTradeParty", |xml| seller(xml, &invoice.seller));
            xml.group("BuyerTradeParty", |xml| buyer(xml, &invoice.buyer));
            xml.value("BuyerOrderReferencedDocument/IssuerAssignedID", &invoice.order_number);
        });
        xml.group("ApplicableHeaderTradeDelivery", |xml| delivery(xml, invoice));
        xml.group("ApplicableHeaderTradeSettlement", |xml| settlement(xml, invoice, charges, &totals));
    });
    Some(xml.text + "</rsm:CrossIndustryInvoice>\n")
}

fn is_expressible(invoice: &Invoice, totals: &Totals) -> bool {
    let is_named = |party: &Party| !legal_name(party).is_empty() && country(party).is_some();
    let is_valid = |group: &TaxLine| {
        let expected = round(group.net.decimal() * group.rate.percent.decimal() / Decimal::ONE_HUNDRED, 2);
        let needs_vat_id = group.rate.category == TaxCategory::Export || group.rate.reverse_charge.is_some();
        (group.amount.decimal() - expected).abs() < Decimal::ONE
            && (!is_intra_community(group) || invoice.ship_to.is_some())
            && (!needs_vat_id || invoice.seller.standard_vat_id().is_some())
    };
    invoice.currency.digits() <= 2
        && Currency::current().any(|it| it == invoice.currency)
        && is_named(&invoice.seller)
        && is_named(&invoice.buyer)
        && invoice.seller.vat_id.as_deref().is_some_and(|id| !clean(id).is_empty())
        && !totals.tax_lines.is_empty()
        && totals.tax_lines.iter().all(is_valid)
}

fn is_intra_community(group: &TaxLine) -> bool {
    group.rate.reverse_charge == Some(ReverseCharge::Goods)
}

fn round(number: Decimal, places: u32) -> Decimal {
    number.round_dp_with_strategy(places, RoundingStrategy::MidpointAwayFromZero)
}

fn header(xml: &mut Writer, invoice: &Invoice, totals: &Totals) {
    let type_code = match invoice.kind {
        Kind::Invoice | Kind::Supplement => "380",
        Kind::CreditNote => "381",
        Kind::Correction => "384",
    };
    xml.value("ID", &invoice.number);
    xml.value("TypeCode", type_code);
    xml.date("IssueDateTime/udt:DateTimeString", invoice.issued_on);
    xml.optional("IncludedNote/Content", &invoice.test_note());
    xml.optional("IncludedNote/Content", &invoice.correction_note());
    xml.optional("IncludedNote/Content", &invoice.advance_note());
    // EN 16931 allows one tax per line, so the breakdown has their sum and these notes have each.
    for TaxLine { rate, amount, .. } in totals.taxes.iter().filter(|_| totals.has_several_taxes()) {
        let name = rate.name.as_deref().unwrap_or(invoice.text("Tax|name of a rate"));
        let (percent, amount) = (invoice.percent(rate.percent), invoice.decimal(amount.decimal()));
        xml.value("IncludedNote/Content", format!("{name} {percent}: {amount} {}", invoice.currency.code()));
    }
    for line in invoice.footer.iter().flat_map(|footer| footer.lines()) {
        xml.value("IncludedNote/Content", line);
    }
}

fn line_item(xml: &mut Writer, invoice: &Invoice, line: &Line, position: u32) {
    let net = line.gross.decimal() - line.tax.decimal();
    // An amount without units is a charge or an allowance on no units, so that quantities add up over documents.
    let amount_name = invoice.amount_name(line).filter(|_| invoice.version >= 3);
    let quantity = Decimal::from(if amount_name.is_some() { 0 } else { line.quantity.max(1) });
    let price = round(net.checked_div(quantity).unwrap_or_default(), 6).normalize();
    let name = clean(&line.name);
    xml.value("AssociatedDocumentLineDocument/LineID", position);
    xml.group("SpecifiedTradeProduct", |xml| {
        xml.optional("SellerAssignedID", &line.sku);
        xml.value("Name", if name.is_empty() { "-" } else { &name });
        xml.value("Description", line.details.join("; "));
    });
    xml.group("SpecifiedLineTradeAgreement/NetPriceProductTradePrice", |xml| {
        if quantity.is_zero() || round(price * quantity, 2) == net {
            xml.value("ChargeAmount", price);
        } else {
            // From 10,000 units, six decimal places can be too few. State the price of all units.
            xml.value("ChargeAmount", net);
            xml.value(r#"BasisQuantity unitCode="C62""#, quantity);
        }
    });
    xml.value(r#"SpecifiedLineTradeDelivery/BilledQuantity unitCode="C62""#, quantity);
    xml.group("SpecifiedLineTradeSettlement", |xml| {
        xml.group("ApplicableTradeTax", |xml| rate(xml, &line.rate));
        if let Some(name) = amount_name {
            xml.group("SpecifiedTradeAllowanceCharge", |xml| {
                xml.value("ChargeIndicator/udt:Indicator", net >= Decimal::ZERO);
                xml.value("ActualAmount", net.abs());
                xml.value("Reason", name);
            });
        }
        xml.value("SpecifiedTradeSettlementLineMonetarySummation/LineTotalAmount", net);
    });
}

fn rate(xml: &mut Writer, rate: &AppliedRate) {
    xml.value("TypeCode", "VAT");
    xml.value("CategoryCode", rate.code());
    xml.value("RateApplicablePercent", rate.percent.decimal().normalize());
}

/// Returns the company, or else the person's name.
fn legal_name(party: &Party) -> String {
    party.company.as_deref().map(clean).filter(|it| !it.is_empty()).unwrap_or_else(|| clean(&party.name))
}

/// Returns the country's code in the code list of EN 16931.
fn country(party: &Party) -> Option<&'static str> {
    addresses::country(&party.country_code).map(|country| match country.code {
        "XK" => "1A",
        "TA" => "SH",
        code => code,
    })
}

fn address(xml: &mut Writer, party: &Party) {
    xml.group("PostalTradeAddress", |xml| {
        xml.value("PostcodeCode", &party.postal_code);
        xml.value("LineOne", &party.line1);
        xml.optional("LineTwo", &party.line2);
        xml.value("CityName", &party.city);
        xml.value("CountryID", country(party).unwrap_or_default());
        xml.optional("CountrySubDivisionName", &party.region_code);
    });
}

fn seller(xml: &mut Writer, seller: &Party) {
    let vat_id = seller.standard_vat_id();
    if vat_id.is_none() {
        // BR-CO-26: without a VAT id, the seller needs another identifier.
        xml.optional("ID", &seller.vat_id);
    }
    xml.value("Name", legal_name(seller));
    xml.optional("Description", &seller.registration);
    xml.optional("DefinedTradeContact/TelephoneUniversalCommunication/CompleteNumber", &seller.phone);
    address(xml, seller);
    xml.optional(r#"URIUniversalCommunication/URIID schemeID="EM""#, &seller.email);
    match vat_id {
        Some(id) => xml.value(r#"SpecifiedTaxRegistration/ID schemeID="VA""#, id),
        None => xml.optional(r#"SpecifiedTaxRegistration/ID schemeID="FC""#, &seller.vat_id),
    }
}

fn buyer(xml: &mut Writer, buyer: &Party) {
    xml.value("Name", legal_name(buyer));
    if buyer.company.is_some() {
        xml.value("DefinedTradeContact/PersonName", &buyer.name);
    }
    address(xml, buyer);
    xml.optional(r#"URIUniversalCommunication/URIID schemeID="EM""#, &buyer.email);
    xml.optional(r#"SpecifiedTaxRegistration/ID schemeID="VA""#, &buyer.standard_vat_id());
}

fn delivery(xml: &mut Writer, invoice: &Invoice) {
    if let Some(recipient) = invoice.ship_to.as_ref().filter(|party| country(party).is_some()) {
        xml.group("ShipToTradeParty", |xml| {
            xml.value("Name", legal_name(recipient));
            address(xml, recipient);
        });
    }
    if let Some(date) = invoice.delivered_on {
        xml.date("ActualDeliverySupplyChainEvent/OccurrenceDateTime/udt:DateTimeString", date);
    }
}

fn settlement(xml: &mut Writer, invoice: &Invoice, charges: &[Shipping], totals: &Totals) {
    // UNTDID 4461. The codes for a credit transfer (30, 58) would require the seller's account number.
    let means = match invoice.payment {
        PaymentMeans::Card => "48",
        PaymentMeans::CashOnDelivery => "10",
        PaymentMeans::Online | PaymentMeans::PayPal => "68",
        PaymentMeans::BankTransfer => "42",
        PaymentMeans::AtPickup | PaymentMeans::None => "1",
    };
    let converted_tax =
        invoice.converted_tax(totals.tax).map(|(tax, _)| tax).filter(|tax| tax.currency().digits() <= 2);
    xml.value("TaxCurrencyCode", converted_tax.map_or("", |tax| tax.currency().code()));
    xml.value("InvoiceCurrencyCode", invoice.currency.code());
    xml.value("SpecifiedTradeSettlementPaymentMeans/TypeCode", means);
    for group in &totals.tax_lines {
        xml.group("ApplicableTradeTax", |xml| {
            xml.value("CalculatedAmount", group.amount.amount());
            xml.value("TypeCode", "VAT");
            xml.optional("ExemptionReason", &invoice.exemption_reason(&group.rate));
            xml.value("BasisAmount", group.net.amount());
            xml.value("CategoryCode", group.rate.code());
            xml.value(
                "ExemptionReasonCode",
                match group.rate.reverse_charge {
                    Some(ReverseCharge::Goods) => "VATEX-EU-IC",
                    Some(ReverseCharge::Services) => "VATEX-EU-AE",
                    None => "",
                },
            );
            xml.value("RateApplicablePercent", group.rate.percent.decimal().normalize());
        });
    }
    if invoice.delivered_on.is_none() && totals.tax_lines.iter().any(is_intra_community) {
        // BR-IC-11: without a date of supply, the document needs a period.
        xml.date("BillingSpecifiedPeriod/StartDateTime/udt:DateTimeString", invoice.ordered_on);
    }
    let net = |part: &Shipping| part.gross.decimal() - part.tax.decimal();
    for part in charges {
        xml.group("SpecifiedTradeAllowanceCharge", |xml| {
            xml.value("ChargeIndicator/udt:Indicator", true);
            xml.value("ActualAmount", net(part));
            xml.value("ReasonCode", "FC");
            xml.value("Reason", invoice.shipping_name());
            xml.group("CategoryTradeTax", |xml| rate(xml, &part.rate));
        });
    }
    xml.value("SpecifiedTradePaymentTerms/Description", invoice.payment_notes(totals.total).join(" "));
    let charged: Decimal = charges.iter().map(net).sum();
    let prepaid = totals.total.minus(invoice.due()).unwrap_or(totals.total);
    xml.group("SpecifiedTradeSettlementHeaderMonetarySummation", |xml| {
        xml.value("LineTotalAmount", totals.net.decimal() - charged);
        xml.value("ChargeTotalAmount", charged);
        xml.value("TaxBasisTotalAmount", totals.net.amount());
        for tax in [totals.tax].into_iter().chain(converted_tax) {
            xml.value(&format!(r#"TaxTotalAmount currencyID="{}""#, tax.currency().code()), tax.amount());
        }
        xml.value("GrandTotalAmount", totals.total.amount());
        xml.value("TotalPrepaidAmount", prepaid.amount());
        xml.value("DuePayableAmount", invoice.due().amount());
    });
    // CEN's schema (D16B) allows one reference. The correction note names them all.
    if let Some(corrected) = &invoice.corrects {
        xml.group("InvoiceReferencedDocument", |xml| {
            xml.value("IssuerAssignedID", &corrected.number);
            xml.date("FormattedIssueDateTime/qdt:DateTimeString", corrected.issued_on);
        });
    }
}

/// Writes indented XML. A path such as `A/B` is nested elements, whose default prefix is `ram:`.
struct Writer {
    text: String,
    depth: usize,
}

impl Writer {
    fn group(&mut self, path: &str, children: impl FnOnce(&mut Writer)) {
        for name in path.split('/') {
            self.line(&format!("<{}>", qualified(name)));
            self.depth += 1;
        }
        children(self);
        for name in path.rsplit('/') {
            self.depth -= 1;
            self.line(&format!("</{}>", qualified(name)));
        }
    }

    /// Writes nothing if the value is empty. The path's last element may have attributes.
    fn value(&mut self, path: &str, value: impl ToString) {
        let value = escape(&value.to_string());
        if value.is_empty() {
            return;
        }
        match path.rsplit_once('/') {
            Some((parents, tag)) => self.group(parents, |xml| xml.element(tag, &value)),
            None => self.element(path, &value),
        }
    }

    fn optional(&mut self, path: &str, value: &Option<String>) {
        self.value(path, value.as_deref().unwrap_or_default());
    }

    fn date(&mut self, path: &str, date: NaiveDate) {
        self.value(&format!(r#"{path} format="102""#), date.format("%Y%m%d"));
    }

    fn element(&mut self, tag: &str, escaped: &str) {
        let tag = qualified(tag);
        let name = tag.split(' ').next().unwrap_or_default();
        self.line(&format!("<{tag}>{escaped}</{name}>"));
    }

    fn line(&mut self, line: &str) {
        self.text.extend(["  ".repeat(self.depth).as_str(), line, "\n"]);
    }
}

fn qualified(name: &str) -> String {
    if name.contains(':') { name.to_owned() } else { format!("ram:{name}") }
}
