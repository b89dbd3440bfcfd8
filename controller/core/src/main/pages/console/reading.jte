@import io.groundwork.controller.report.console.ConsolePage
@param ConsolePage page
!{var latest = page.history().latest();}
<div class="reading dim">
  @if(page.history().failure() != null)<p class="error">✕ Kafka cannot be read: ${page.history().failure()}</p>@endif
  @if(latest != null)
    <p>@template.console.age(page = page, at = latest.at())@if(page.tables().sampleSeconds() > 0) · rates and changes over ${page.tables().sampleSeconds()} s@endif</p>
    @if(!latest.usage().gaps().isEmpty())<p class="error">! Incomplete: ${String.join("; ", latest.usage().gaps())}</p>@endif
  @elseif(page.history().failure() == null)
    <p>Asking Kafka …</p>
  @endif
</div>
